package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.ReleasedJar;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The clients with which tests ask a database for its settings. */
final class Clients {
    static final String FILL = "CREATE TABLE t (id INT PRIMARY KEY); INSERT INTO t VALUES (1), (2)";

    /** Answers 2, because the rollback brings the rows back. */
    static final String UNDONE = "BEGIN; TRUNCATE t; ROLLBACK; SELECT COUNT(*) AS n FROM t";

    static final String IN_FORCE = "SHOW dialect";

    private Clients() {}

    /** Runs statements on a new connection, and joins the first values of their rows. A failure ends the answer with its SQLSTATE. */
    static String answer(String url, String script) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            try {
                for (String text : script.split(";", -1)) {
                    for (ResultSet rows = statement.execute(text) ? statement.getResultSet() : null;
                            rows != null && rows.next(); ) {
                        values.add(rows.getString(1));
                    }
                }
            } catch (SQLException failure) {
                values.add(failure.getSQLState() + " " + failure.getMessage());
            }
        }
        return String.join(" ", values);
    }

    static void run(String url, String script) throws SQLException {
        assertThat(answer(url, script)).isEmpty();
    }

    /** Returns what the command {@code partita} prints. */
    static String succeed(Object... arguments) {
        CommandRun run = CommandRun.of(arguments);
        assertThat(run.code()).as(run.errors()).isZero();
        return (run.output() + run.errors()).replace("\r", "");
    }

    static String psql(int port, String script) throws IOException, InterruptedException {
        return output(new ProcessBuilder(
                "psql", "-XqAt", "-h", "127.0.0.1", "-p", String.valueOf(port), "-d", "partita", "-c", script));
    }

    static String releasedShell(String database, String script) throws IOException, InterruptedException {
        return output(
                command(ReleasedJar.of(ReleasedJar.LAST), "sql", database, "--format=csv", "--continue", "-e", script));
    }

    private static String output(ProcessBuilder command) throws IOException, InterruptedException {
        Process process = command.redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return text.replace("\r", "").strip();
    }

    static ProcessBuilder command(String classPath, String... arguments) {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                PartitaCommand.class.getName()));
        words.addAll(List.of(arguments));
        return new ProcessBuilder(words).redirectErrorStream(true);
    }

    /** Sends statements as the page of a workbench does, and returns the state of its session. */
    static String workbench(Path directory, String script) throws IOException, InterruptedException {
        Process process = command(System.getProperty("java.class.path"), "workbench", directory.toString(), "--port=0")
                .start();
        try {
            URI page = URI.create(process.inputReader(StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.contains("#token="))
                    .findFirst()
                    .orElseThrow()
                    .strip());
            post(page, "open?session=s&kind=sql", "");
            for (String text : script.split(";", -1)) {
                post(page, "run?session=s&rows=10&task=" + UUID.randomUUID(), "{\"sql\": \"" + text + "\"}");
            }
            return post(page, "session?session=s", "");
        } finally {
            process.destroy();
            process.waitFor();
        }
    }

    private static String post(URI page, String route, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(page.resolve("/api/" + route))
                                .header("Partita-Token", page.getFragment().replace("token=", ""))
                                .POST(HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }
}
