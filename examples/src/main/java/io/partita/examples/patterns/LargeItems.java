package io.partita.examples.patterns;

import static io.partita.examples.patterns.CostSheet.execute;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.NoSuchElementException;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** A large text is stored compressed, or in an object store with only its name in the item. */
public final class LargeItems {
    private static final String READ = "SELECT plain, gzip, object FROM logs WHERE id = ?";
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private LargeItems() {}

    /** Takes the URL of an S3 bucket that accepts unsigned requests. */
    public static void main(String[] arguments) throws IOException, InterruptedException, SQLException {
        if (arguments.length != 1) {
            throw new IllegalArgumentException("Give the URL of a bucket, such as http://127.0.0.1:8080/logs");
        }
        System.out.print(run(URI.create(arguments[0])));
    }

    static CostSheet run(URI bucket) throws IOException, InterruptedException, SQLException {
        try (Connection connection = DriverManager.getConnection(CostSheet.DATABASE)) {
            create(connection);
            String log = log(5_000);
            CostSheet sheet = new CostSheet();
            sheet.measure("Naive: write the text", connection, "INSERT INTO logs (id, plain) VALUES ('plain', ?)", log);
            sheet.measure("Naive: read it", connection, READ, "plain");
            sheet.measure(
                    "Write it compressed", connection, "INSERT INTO logs (id, gzip) VALUES ('gzip', ?)", compress(log));
            sheet.measure("Read it compressed", connection, READ, "gzip");
            sheet.measure(
                    "Write the name of its object",
                    connection,
                    "INSERT INTO logs (id, object) VALUES ('object', ?)",
                    upload(bucket, log));
            sheet.measure("Read the name", connection, READ, "object");
            return sheet;
        }
    }

    static void create(Connection connection) throws SQLException {
        execute(connection, "CREATE TABLE logs (id STRING PARTITION KEY, plain STRING, gzip BINARY, object STRING)");
    }

    static String log(int lines) {
        return IntStream.range(0, lines)
                .mapToObj(line -> "GET /products/" + line % 50 + " HTTP/1.1 200 shop.example.org\n")
                .collect(Collectors.joining());
    }

    static byte[] compress(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    /**
     * Stores a text under a new name, and returns the name. The caller writes the item afterwards, so a crash leaves
     * at worst an unused object, and never an item without its object.
     */
    static String upload(URI bucket, String text) throws IOException, InterruptedException {
        String name = UUID.randomUUID().toString();
        send(HttpRequest.newBuilder(URI.create(bucket + "/" + name)).PUT(HttpRequest.BodyPublishers.ofString(text)));
        return name;
    }

    /** The text of a log, in whichever way it is stored. */
    static String read(Connection connection, URI bucket, String id)
            throws IOException, InterruptedException, SQLException {
        try (PreparedStatement query = connection.prepareStatement(READ)) {
            query.setString(1, id);
            ResultSet row = query.executeQuery();
            if (!row.next()) {
                throw new NoSuchElementException("There is no log " + id);
            } else if (row.getString("object") != null) {
                return send(HttpRequest.newBuilder(URI.create(bucket + "/" + row.getString("object"))));
            } else if (row.getBytes("gzip") == null) {
                return row.getString("plain");
            }
            try (InputStream gzip = new GZIPInputStream(row.getBinaryStream("gzip"))) {
                return new String(gzip.readAllBytes(), UTF_8);
            }
        }
    }

    static String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(response.uri() + " answers " + response.statusCode() + ": " + response.body());
        }
        return response.body();
    }
}
