package io.partita.tck.sql.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import io.partita.tck.fixtures.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** A client of SQL and one of the protocol, at one address. */
final class Clients implements AutoCloseable {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Connection connection;
    private final String url;

    Clients(String url) {
        this.url = url;
        try {
            this.connection = DriverManager.getConnection(url);
        } catch (SQLException failure) {
            throw new AssertionError(failure);
        }
    }

    static PartitaServer serve(ItemStore store, Authentication users) {
        try {
            return PartitaServer.open(
                    store, ServerOptions.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), users));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static String url(PartitaServer server) {
        return "jdbc:partita://127.0.0.1:" + server.address().getPort();
    }

    /** Runs some numbered clients at the same time. */
    static void together(int count, IntConsumer client) {
        IntStream.range(0, count)
                .mapToObj(number ->
                        CompletableFuture.runAsync(() -> client.accept(number), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    static void eventually(Runnable assertion) {
        try {
            Eventually.holds(assertion::run);
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }

    /** The rows, or an exclamation mark with the SQLSTATE and the message. */
    String sql(String text) {
        try (Statement statement = connection.createStatement()) {
            StringJoiner rows = new StringJoiner(" ");
            for (ResultSet result = statement.execute(text) ? statement.getResultSet() : null;
                    result != null && result.next(); ) {
                StringJoiner row = new StringJoiner("|");
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.add(result.getString(i));
                }
                rows.add(row.toString());
            }
            return rows.toString();
        } catch (SQLException failure) {
            return "!" + failure.getSQLState() + " " + failure.getMessage();
        }
    }

    void run(String... statements) {
        for (String statement : statements) {
            assertThat(sql(statement)).as(statement).doesNotStartWith("!");
        }
    }

    /** Sends a request. It and its answer have single quotes for JSON's, and backticks for single quotes. */
    String send(String operation, String json) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(url.replace("jdbc:partita", "http").replaceAll("[,?].*", "")))
                .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                .header("Content-Type", "application/x-amz-json-1.0")
                .POST(HttpRequest.BodyPublishers.ofString(
                        json.replace('\'', '"').replace('`', '\'')))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body()
                .replace('"', '\'');
    }

    String partiql(String statement) {
        return send("ExecuteStatement", "{'Statement':'" + statement.replace('\'', '`') + "'}");
    }

    /** An item as JSON, of attributes such as {@code id=1 mail=a}. */
    static String item(String attributes) {
        return "{"
                + attributes
                        .replaceAll("(\\S+)=(-?\\d+)(?= |$)", "'$1':{'N':'$2'}")
                        .replaceAll("(\\S+)=(\\S+)", "'$1':{'S':'$2'}")
                        .replace(' ', ',')
                + "}";
    }

    static String putOf(String table, String attributes) {
        return "{'TableName':'" + table + "','Item':" + item(attributes) + "}";
    }

    /** The part of a batch that puts an item into a table. */
    static String putsOf(String table, String attributes) {
        return "'" + table + "':[{'PutRequest':{'Item':" + item(attributes) + "}}]";
    }

    static String deleteOf(String table, int id) {
        return "{'TableName':'" + table + "','Key':" + item("id=" + id) + "}";
    }

    String put(String table, String attributes) {
        return send("PutItem", putOf(table, attributes));
    }

    String batch(String... parts) {
        return send("BatchWriteItem", "{'RequestItems':{" + String.join(",", parts) + "}}");
    }

    String delete(String table, int id) {
        return send("DeleteItem", deleteOf(table, id));
    }

    String update(String table, int id, String expression, String values) {
        return send(
                "UpdateItem",
                "{'TableName':'%s','Key':%s,'UpdateExpression':'%s','ExpressionAttributeValues':%s}"
                        .formatted(table, item("id=" + id), expression, item(values)));
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException failure) {
            throw new AssertionError(failure);
        }
    }
}
