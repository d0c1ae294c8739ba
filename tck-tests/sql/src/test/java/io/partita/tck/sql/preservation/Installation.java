package io.partita.tck.sql.preservation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.print.JsonText;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ReleasedJar;
import io.partita.tck.fixtures.ServingProcess;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** The server, the driver and the command of one build, with an administrator. */
public final class Installation implements AutoCloseable {
    private static final Pattern KEY = Pattern.compile("KEY_ID=(\\S+)\\s+export AWS_SECRET_ACCESS_KEY=(\\S+)");

    final Path directory;
    final int postgresqlPort = FreePorts.one();
    private final int port = FreePorts.one();
    private final ClassLoader classes;
    private final ServingProcess server;
    private final Map<String, AwsBasicCredentials> keys = new HashMap<>();
    private final DynamoDbClient sdk;

    /**
     * Starts a server with a heap of 512 MB.
     *
     * @param release empty for this build
     * @param policies the statements of the policy of each further user
     */
    Installation(String release, Path directory, Map<String, String> policies) throws Exception {
        this(release, directory, policies, "--memory");
    }

    /** The same with the option that says where its data are. */
    Installation(String release, Path directory, Map<String, String> policies, String storage) throws Exception {
        this.directory = Files.createDirectories(directory);
        String credentials = "--credentials=" + directory.resolve("credentials");
        server = new ServingProcess(
                port, directory.resolve("log"), List.of("server", storage, credentials, "--pg-port=" + postgresqlPort));
        // The loader stays open, because the threads of a driver outlive its connections.
        classes = release.isEmpty()
                ? getClass().getClassLoader()
                : new URLClassLoader(
                        new URL[] {Path.of(ReleasedJar.of(release)).toUri().toURL()},
                        ClassLoader.getPlatformClassLoader());
        Class.forName("io.partita.jdbc.PartitaDriver", true, classes);
        addUser("admin", "full-access", credentials);
        for (Map.Entry<String, String> policy : policies.entrySet()) {
            Path file = Files.writeString(
                    directory.resolve("policy.json"),
                    "{\"Version\": \"2012-10-17\", \"Statement\": [" + policy.getValue() + "]}");
            succeed("policy", "put", policy.getKey(), file.toString(), credentials);
            addUser(policy.getKey(), policy.getKey(), credentials);
        }
        (release.isEmpty() ? server : server.of(ReleasedJar.of(release)))
                .start("-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError")
                .awaitReady();
        sdk = sdkOf("admin");
    }

    /** Returns a new client, which the caller closes. */
    DynamoDbClient sdkOf(String user) {
        return DynamoDbClient.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + port))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(keys.get(user)))
                .build();
    }

    /** Returns a statement of a policy. Blanks separate the actions, and the patterns of the tables. */
    public static String statement(String effect, String actions, String tables) {
        return JsonText.of(Map.of(
                "Effect",
                effect,
                "Action",
                Stream.of(actions.split(" ", -1))
                        .map(action -> "dynamodb:" + action)
                        .toList(),
                "Resource",
                Stream.of(tables.split(" ", -1))
                        .map(table -> table.equals("*") ? table : "arn:aws:dynamodb:*:*:table/" + table)
                        .toList()));
    }

    private void addUser(String name, String policy, String credentials) throws ReflectiveOperationException {
        keys.put(name, keyIn(succeed("user", "create", name, "--policy", policy, credentials)));
    }

    /** Returns the key that the creation of a user has printed. */
    public static AwsBasicCredentials keyIn(String output) {
        Matcher key = KEY.matcher(output);
        assertThat(key.find()).isTrue();
        return AwsBasicCredentials.create(key.group(1), key.group(2));
    }

    DynamoDbClient sdk() {
        return sdk;
    }

    String url(String user, String properties) {
        return server.url() + "?silenceTimeout=60&user=" + keys.get(user).accessKeyId() + "&password="
                + URLEncoder.encode(keys.get(user).secretAccessKey(), UTF_8) + "&" + properties;
    }

    Connection connect(String user, String properties) throws ReflectiveOperationException, SQLException {
        return classes.loadClass("io.partita.jdbc.PartitaDriver")
                .asSubclass(Driver.class)
                .getConstructor()
                .newInstance()
                .connect(url(user, properties), new Properties());
    }

    /** Connects pgjdbc from the loopback address of a number. */
    Connection connectToPort(String user, int address, String properties) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + postgresqlPort + "/partita?localSocketAddress=127.0." + address / 250
                        + "." + (1 + address % 250) + "&" + properties,
                keys.get(user).accessKeyId(),
                keys.get(user).secretAccessKey());
    }

    /** Runs {@code partita} in this process, and returns its exit code. */
    int command(Writer output, String... arguments) throws ReflectiveOperationException {
        Method factory =
                classes.loadClass("io.partita.shell.PartitaCommand").getDeclaredMethod("commandLine", String[].class);
        factory.setAccessible(true);
        Object line = factory.invoke(null, (Object) arguments);
        for (String setter : List.of("setOut", "setErr")) {
            line.getClass().getMethod(setter, PrintWriter.class).invoke(line, new PrintWriter(output, true));
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(classes);
        try {
            return (Integer)
                    line.getClass().getMethod("execute", String[].class).invoke(line, (Object) arguments);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    String succeed(String... arguments) throws ReflectiveOperationException {
        StringWriter output = new StringWriter();
        int code = command(output, arguments);
        assertThat(code).as("%s", output).isZero();
        return output.toString();
    }

    @Override
    public void close() {
        sdk.close();
        server.close();
    }
}
