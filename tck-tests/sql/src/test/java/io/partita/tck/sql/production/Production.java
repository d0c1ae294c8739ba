package io.partita.tck.sql.production;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.endpoint.Credentials;
import io.partita.engine.api.endpoint.EndpointOptions;
import io.partita.engine.api.endpoint.Secret;
import io.partita.engine.remote.RemoteItemStoreProvider;
import io.partita.shell.PartitaCommand;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ReleasedJar;
import io.partita.tck.fixtures.ServingProcess;
import io.partita.tck.sql.preservation.Answers;
import io.partita.tck.sql.preservation.Installation;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/**
 * A new durable server or cluster with users, in processes of its own. It changes even a small table online, as it would a large one.
 * {@code -Dproduction.release=0.6.0} runs a release in the place of this build.
 */
public final class Production implements AutoCloseable {
    private static final String RELEASE = System.getProperty("production.release", "");

    /** What the manual asks for the user of a database. */
    private static final String GRANTS = Installation.statement("Allow", "ListTables ListBackups", "*") + ","
            + Installation.statement("Allow", "*", "partita_db.app*");

    private final List<ServingProcess> processes = new ArrayList<>();
    private final int postgresqlPort = FreePorts.one();
    private final AwsBasicCredentials admin;
    private final AwsBasicCredentials application;
    private int databases;

    /** Starts a server if the number of processes is 1, and otherwise a cluster. */
    public Production(Path folder, int count) throws Exception {
        String credentials = "--credentials=" + folder.resolve("credentials");
        Path policy = Files.writeString(
                folder.resolve("policy.json"), "{\"Version\": \"2012-10-17\", \"Statement\": [" + GRANTS + "]}");
        command("policy", "put", "app", policy.toString(), credentials);
        admin = Installation.keyIn(command("user", "create", "admin", "--policy=full-access", credentials));
        application = Installation.keyIn(command("user", "create", "app", "--policy=app", credentials));
        List<String> nodes = Stream.generate(() -> "127.0.0.1:" + FreePorts.consecutive(2))
                .limit(count)
                .toList();
        for (int i = 0; i < count; i++) {
            List<String> arguments = new ArrayList<>(
                    count == 1
                            ? List.of("server")
                            : List.of(
                                    "node",
                                    "--node-id=n" + i,
                                    "--zone=z" + i,
                                    "--listen=" + nodes.get(i),
                                    "--join=" + String.join(",", nodes)));
            arguments.addAll(List.of(
                    "--data=" + folder.resolve("data" + i),
                    "--archive=" + folder.resolve("archive"),
                    credentials,
                    "--pg-port=" + (i == 0 ? postgresqlPort : FreePorts.one())));
            processes.add(new ServingProcess(FreePorts.one(), folder.resolve(i + ".log"), arguments));
        }
        boolean isReady = false;
        try {
            restart();
            isReady = true;
        } finally {
            if (!isReady) {
                close();
            }
        }
    }

    /** Kills all processes, and starts them again. */
    void restart() throws Exception {
        close();
        for (ServingProcess process : processes) {
            process.of(RELEASE.isEmpty() ? System.getProperty("java.class.path") : ReleasedJar.of(RELEASE))
                    .start("-XX:TieredStopAtLevel=1", "-Dpartita.fewRows=0");
        }
        for (ServingProcess process : processes) {
            process.awaitReady();
        }
    }

    /** Kills the process to which clients connect. */
    void killFirst() {
        processes.get(0).close();
    }

    /** Runs {@code partita} in this process, and returns its output. */
    static String command(String... arguments) {
        StringWriter output = new StringWriter();
        int code = PartitaCommand.commandLine(arguments)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments);
        assertThat(code).as("%s", output).isZero();
        return output.toString();
    }

    /** Creates a database for the application. Close it before the next one, because each backup covers all databases. */
    public Tenant newDatabase() throws SQLException {
        String name = "app" + ++databases;
        administer("CREATE DATABASE " + name);
        return new Tenant(this, name);
    }

    void administer(String statement) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(admin))) {
            Answers.run(connection, statement);
        }
    }

    /** Connects the administrator to the last process without SQL, as an SDK would. */
    ItemStore openStore() {
        URI endpoint = URI.create(processes.get(processes.size() - 1).url().replace("jdbc:partita", "http"));
        return new RemoteItemStoreProvider()
                .open(new StoreLocation.Endpoint(
                        List.of(endpoint),
                        EndpointOptions.DEFAULT.withCredentials(new Credentials.AccessKey(
                                admin.accessKeyId(), new Secret(admin.secretAccessKey()), null))));
    }

    String url(String database) {
        return url(application) + "&database=" + database;
    }

    String urlOfPort(String database) {
        return "jdbc:postgresql://127.0.0.1:" + postgresqlPort + "/" + database + signIn(application);
    }

    private String url(AwsBasicCredentials key) {
        return processes.get(0).url() + signIn(key) + "&silenceTimeout=60&findRouters=false";
    }

    private static String signIn(AwsBasicCredentials key) {
        return "?user=" + key.accessKeyId() + "&password=" + URLEncoder.encode(key.secretAccessKey(), UTF_8);
    }

    @Override
    public void close() {
        processes.forEach(ServingProcess::close);
    }
}
