package io.partita.tck.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.test.PartitaTestServer;
import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** A fresh JVM with the packaged {@code partita-test}: how long from the call of start to the answer of the first CreateTable. */
public final class TestServerStart {
    private static final Path BUILT = Path.of("tools-integration/test/target");
    private static final String PLAIN = "plain HTTP";
    private static final String SDK = "a new client of the SDK";

    private TestServerStart() {}

    /** In the fresh JVM: the argument is the kind of client. Prints the milliseconds that have passed, and those of all threads. */
    public static void main(String[] arguments) throws IOException {
        Duration before = processorTime();
        long start = System.nanoTime();
        try (PartitaTestServer server = PartitaTestServer.start()) {
            if (arguments[0].equals(SDK)) {
                createWithSdk(server.endpoint());
            } else {
                createWithHttp(server.endpoint());
            }
            System.out.println((System.nanoTime() - start) / 1_000_000 + " "
                    + processorTime().minus(before).toMillis());
        }
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    @SuppressWarnings("unchecked") // The SDK's builders take arrays of consumers.
    private static void createWithSdk(URI endpoint) {
        try (DynamoDbClient client = DynamoDbClient.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(() -> AwsBasicCredentials.create("any", "any"))
                .build()) {
            client.createTable(table -> table.tableName("carts")
                    .attributeDefinitions(id -> id.attributeName("id").attributeType("S"))
                    .keySchema(id -> id.attributeName("id").keyType("HASH"))
                    .billingMode("PAY_PER_REQUEST"));
        }
    }

    private static void createWithHttp(URI endpoint) throws IOException {
        HttpURLConnection request = (HttpURLConnection) endpoint.toURL().openConnection();
        request.setRequestProperty("X-Amz-Target", "DynamoDB_20120810.CreateTable");
        request.setRequestProperty("Content-Type", "application/x-amz-json-1.0");
        request.setDoOutput(true);
        request.getOutputStream().write("""
                {"TableName": "carts", "BillingMode": "PAY_PER_REQUEST", "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
                 "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}]}""".getBytes(UTF_8));
        request.getInputStream().close();
    }

    static void run(Settings settings, Report report) throws IOException, InterruptedException {
        String classPath = packagedJar() + File.pathSeparator + System.getProperty("java.class.path");
        report.heading("from the start of the test server to its first answer, median of " + settings.starts());
        for (String client : List.of(PLAIN, SDK)) {
            List<Double> passed = new ArrayList<>();
            List<Double> worked = new ArrayList<>();
            for (int start = 0; start < settings.starts(); start++) {
                Process process = new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/java",
                                "-cp",
                                classPath,
                                TestServerStart.class.getName(),
                                client)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
                String[] times = new String(process.getInputStream().readAllBytes(), UTF_8)
                        .strip()
                        .split(" ", 2);
                if (process.waitFor() != 0) {
                    throw new IOException("the test server has not answered " + client);
                }
                passed.add(Double.valueOf(times[0]));
                worked.add(Double.valueOf(times[1]));
            }
            report.line(
                    "  %-26s %,8.0f ms, %,8.0f ms of processor time",
                    client, Series.median(passed), Series.median(worked));
        }
    }

    private static Path packagedJar() throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(BUILT, "partita-test-*[0-9].jar")) {
            return jars.iterator().next();
        } catch (NoSuchFileException | NoSuchElementException missing) {
            throw new IOException(
                    "there is no jar in " + BUILT + "; run this in the checkout, after mvn -Pquick package", missing);
        }
    }
}
