package io.partita.tck.sql.preservation;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.print.JsonText;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.Level;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A statement that fails has written nothing, and text within a comment or a string never runs. */
final class IdleText {
    private static final String DIALECT = "dialect=postgresql";
    private static final Pattern ADDRESS = Pattern.compile("(http://[\\d.:]+)/\\S*?([\\w-]{16,})\\R");

    private final Installation partita;
    private final ApplicationItems chance;

    /** A way to send a text, which returns whether the text has succeeded. */
    private interface Client {
        boolean send(String text) throws Exception;
    }

    IdleText(Installation partita, Random random) {
        this.partita = partita;
        this.chance = new ApplicationItems(random);
    }

    void check() throws Exception {
        ExecutorService workbench = Executors.newSingleThreadExecutor();
        try (Connection session = partita.connect("admin", DIALECT);
                Connection driver = partita.connect("admin", DIALECT + "&execution=driver");
                Connection simple = partita.connectToPort("admin", 0, "preferQueryMode=simple");
                Connection extended = partita.connectToPort("admin", 0, "")) {
            Answers.run(
                    session,
                    "DROP TABLE IF EXISTS idle",
                    "CREATE TABLE idle (id INT PRIMARY KEY, v TEXT UNIQUE, n INT CHECK (n < 9))",
                    "INSERT INTO idle VALUES (1, 'a', 0), (2, '2', 1), (3, '3', 8)");
            List<String> before = ApplicationItems.stored(partita.sdk(), "idle");
            Map<String, Client> clients = new TreeMap<>(Map.of(
                    "session",
                    of(session),
                    "driver",
                    of(driver),
                    "simple",
                    of(simple),
                    "extended",
                    of(extended),
                    "shell",
                    this::inShell,
                    "workbench",
                    open(workbench)));
            for (int round = 0; round < Level.pick(12, 100); round++) {
                for (Map.Entry<String, Client> client : clients.entrySet()) {
                    boolean fails = chance.random().nextBoolean();
                    String text = comment() + (fails ? failing() : "SELECT " + comment() + string()) + " " + comment();
                    assertThat(client.getValue().send(text))
                            .as("%s: %s", client.getKey(), text)
                            .isEqualTo(!fails);
                    assertThat(ApplicationItems.stored(partita.sdk(), "idle"))
                            .as("%s: %s", client.getKey(), text)
                            .isEqualTo(before);
                }
            }
        } finally {
            workbench.shutdownNow();
        }
    }

    private String failing() {
        String rows = chance.oneOf("id = 1", "id IN (1, 2)", "v = 'a'", "n < 9");
        String write = chance.oneOf(
                "DELETE FROM idle WHERE " + rows,
                "UPDATE idle SET v = v || 'x' WHERE " + rows,
                "UPDATE idle SET id = id + 10 WHERE " + rows,
                "INSERT INTO idle VALUES (7, 'b', 0)",
                "INSERT INTO idle VALUES (1, 'b', 0) ON CONFLICT (id) DO UPDATE SET v = 'c'");
        String error = chance.oneOf("v::int", "1 / n", "v::date");
        return chance.oneOf(
                write + " RETURNING " + error,
                write + " RETURNING id, " + error,
                "WITH w AS (" + write + " RETURNING *) SELECT " + error + " FROM w",
                chance.oneOf(
                        "UPDATE idle SET n = n + 1",
                        "UPDATE idle SET v = 'same'",
                        "INSERT INTO idle VALUES (8, 'y', 0), (1, 'z', 0)",
                        "ALTER TABLE idle ADD w INT DEFAULT 1, ALTER v TYPE INT USING v::int"));
    }

    private String harm() {
        return chance.oneOf("", "'", "\"", "$$", "--", "\\") + "; "
                + chance.oneOf("TRUNCATE idle", "DELETE FROM idle", "UPDATE idle SET n = 5") + "; ";
    }

    private String comment() {
        return chance.oneOf("", "-- /* " + harm() + "\n", block(chance.random().nextInt(3)));
    }

    private String block(int depth) {
        return "/* " + harm() + (depth == 0 ? "" : block(depth - 1)) + "\n" + harm() + chance.oneOf("\n", "\n-- ")
                + "*/ ";
    }

    private String string() {
        String content = harm() + chance.oneOf("/*", "*/", "\n") + harm();
        return chance.oneOf(
                "'" + content.replace("'", "''") + "'",
                "E'" + content.replace("\\", "\\\\").replace("'", "\\'") + "'",
                "$q$ " + content + "$q$");
    }

    private static Client of(Connection connection) {
        return text -> !Answers.attempt(connection, text).startsWith("!");
    }

    private boolean inShell(String text) throws IOException, ReflectiveOperationException {
        Path script = Files.writeString(partita.directory.resolve("script.sql"), text + ";\n");
        return partita.command(new StringWriter(), "sql", partita.url("admin", DIALECT), "-f", script.toString()) == 0;
    }

    private Client open(ExecutorService thread) throws Exception {
        StringWriter output = new StringWriter();
        Future<Integer> end =
                thread.submit(() -> partita.command(output, "workbench", partita.url("admin", DIALECT), "--port=0"));
        Matcher address = ADDRESS.matcher("");
        Eventually.holds(() -> assertThat(address.reset(output.toString()).find() || end.isDone())
                .as("%s", output)
                .isTrue());
        HttpClient browser = HttpClient.newHttpClient();
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address.group(1) + "/api/run?task=a&rows=100"))
                .header("Partita-Token", address.group(2));
        return text -> browser.send(
                                request.POST(HttpRequest.BodyPublishers.ofString(JsonText.of(Map.of("sql", text))))
                                        .build(),
                                HttpResponse.BodyHandlers.discarding())
                        .statusCode()
                == 200;
    }
}
