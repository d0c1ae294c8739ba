package io.partita.shell;

import static io.partita.shell.Clients.FILL;
import static io.partita.shell.Clients.IN_FORCE;
import static io.partita.shell.Clients.UNDONE;
import static io.partita.shell.Clients.answer;
import static io.partita.shell.Clients.psql;
import static io.partita.shell.Clients.releasedShell;
import static io.partita.shell.Clients.run;
import static io.partita.shell.Clients.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ReleasedJar;
import io.partita.tck.fixtures.ServingProcess;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The settings of a database behind servers, nodes and gateways, also beside the last release. */
@Tag("ci")
@Timeout(600)
class ServedSettingsTest {
    @TempDir
    private Path folder;

    private final int port = FreePorts.one();
    private final List<ServingProcess> processes = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(ServingProcess::close);
    }

    private ServingProcess start(String... arguments) throws IOException {
        return startOf(System.getProperty("java.class.path"), arguments);
    }

    private ServingProcess startOf(String classPath, String... arguments) throws IOException {
        ServingProcess process = new ServingProcess(FreePorts.one(), folder.resolve("log"), List.of(arguments));
        processes.add(process);
        return process.of(classPath).start("-XX:TieredStopAtLevel=1");
    }

    private void awaitLog(String text) throws Exception {
        Eventually.holds(() -> assertThat(folder.resolve("log")).content().contains(text));
    }

    @Test
    @Tag("postgresql")
    void everyClientOfAProgramsDirectoryRollsBackATruncate() throws Exception {
        Path data = folder.resolve("data");
        run("jdbc:partita:file:" + data, FILL);
        assertThat(Clients.workbench(data, UNDONE)).contains("\"dialect\":\"sql\"");
        String url = start("server", "--data=" + data, "--no-auth", "--pg-port=" + port)
                .awaitReady()
                .url();
        awaitLog("JDBC: " + url);
        assertThat(answer(url + "?execution=server", UNDONE)).isEqualTo("2");
        assertThat(answer(url + "?execution=driver", UNDONE)).isEqualTo("2");
        assertThat(psql(port, UNDONE)).isEqualTo("2");
        assertThat(psql(port, "ALTER DATABASE partita SET timezone = 'Asia/Tokyo'"))
                .isEmpty();
        assertThat(psql(port, "SET partita.edition = 3; RESET ALL; SHOW partita.edition; SHOW timezone"))
                .isEqualTo("3\nAsia/Tokyo");
        assertThat(psql(port, "SET partita.edition = 2")).contains("edition 2 is gone");
        assertThat(HttpClient.newHttpClient()
                        .send(
                                HttpRequest.newBuilder(URI.create(url.replace("jdbc:partita", "http")))
                                        .header("X-Amz-Target", "DynamoDB_20120810.ListTables")
                                        .header("Content-Type", "application/x-amz-json-1.0")
                                        .POST(HttpRequest.BodyPublishers.ofString("{}"))
                                        .build(),
                                HttpResponse.BodyHandlers.ofString())
                        .body())
                .contains("\"t\"")
                .doesNotContain("partita_database");

        int ofGateway = FreePorts.one();
        Process gateway = Clients.command(
                        System.getProperty("java.class.path"), "gateway", url, "--no-auth", "--port=" + ofGateway)
                .start();
        try {
            assertThat(gateway.inputReader(StandardCharsets.UTF_8).lines().anyMatch(line -> line.contains("psql")))
                    .isTrue();
            assertThat(psql(ofGateway, UNDONE)).isEqualTo("2");
        } finally {
            gateway.destroyForcibly().waitFor();
        }
    }

    @Test
    void threeNodesAgreeOnTheDialect() throws Exception {
        List<String> addresses = Stream.generate(() -> "127.0.0.1:" + FreePorts.consecutive(2))
                .limit(3)
                .toList();
        for (int i = 0; i < addresses.size(); i++) {
            start(
                    "node",
                    "--node-id=n" + i,
                    "--data=" + folder.resolve("n" + i),
                    "--listen=" + addresses.get(i),
                    "--join=" + String.join(",", addresses),
                    "--no-auth",
                    "--edition=3");
        }
        List<String> urls = new ArrayList<>();
        for (ServingProcess node : processes) {
            urls.add(node.awaitReady().url() + "?findRouters=false&silenceTimeout=60");
        }
        run(urls.get(0), FILL + "; CREATE DATABASE shop; ALTER DATABASE shop SET dialect = postgresql");
        for (String url : urls) {
            assertThat(answer(url + "&database=shop", IN_FORCE)).isEqualTo("postgresql");
            assertThat(answer(url, UNDONE)).isEqualTo("2");
        }
    }

    /** Creates a user with actions on some tables, and returns the properties that sign her in. */
    private String user(String name, String actions, String tables) throws IOException {
        String data = "--data=" + folder.resolve("data");
        Path policy = Files.writeString(
                folder.resolve("policy.json"), """
                {"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": [%s], "Resource": "arn:aws:dynamodb:*:*:table/%s"}}
                """.formatted(actions.replaceAll("[\\w*]+", "\"dynamodb:$0\""), tables));
        succeed("policy", "put", name, policy, data);
        Matcher key = Pattern.compile("(?s)ACCESS_KEY_ID=(\\S+).*SECRET_ACCESS_KEY=(\\S+)")
                .matcher(succeed("user", "create", name, "--policy=" + name, data));
        assertThat(key.find()).isTrue();
        return "?user=" + key.group(1) + "&password=" + URLEncoder.encode(key.group(2), StandardCharsets.UTF_8);
    }

    @Test
    void everyUserGetsTheSettingsAndOnlyAnAdministratorChangesThem() throws Exception {
        String reader = user("reader", "GetItem", "t");
        String writer = user("writer", "*Item, Scan, DescribeTable", "*");
        String creator = user("creator", "CreateTable, DescribeTable", "partita_db.*");
        String owner = user("owner", "*", "partita_db.driver.*");
        String url = start("server", "--data=" + folder.resolve("data"), "--pg-port=" + port)
                .awaitReady()
                .url();
        String change = IN_FORCE + "; ALTER DATABASE partita SET dialect = postgresql";
        assertThat(answer("jdbc:postgresql://127.0.0.1:" + port + "/partita" + reader, change))
                .startsWith("postgresql 42501");
        for (String execution : List.of("server", "driver")) {
            for (String user : List.of(reader, writer, creator, owner)) {
                assertThat(answer(url + user + "&execution=" + execution, change))
                        .startsWith("sql ")
                        .contains("needs an administrator");
            }
            run(
                    url + creator + "&execution=" + execution,
                    "CREATE DATABASE " + execution + "; ALTER DATABASE IF EMPTY SET dialect = postgresql");
        }
        assertThat(answer(
                        url + owner + "&database=driver",
                        IN_FORCE + "; ALTER DATABASE driver SET dialect = postgresql"))
                .isEqualTo("sql");
        assertThat(answer(url + owner + "&database=driver", IN_FORCE)).isEqualTo("postgresql");
    }

    @Test
    void aDriverOfTheLastReleaseFollowsTheServerOrIsRefused() throws Exception {
        String url = start("server", "--memory", "--no-auth").awaitReady().url();
        run(url, FILL);
        for (String properties : List.of("", "?edition=3", "?execution=driver")) {
            assertThat(results(releasedShell(url + properties, UNDONE + "; SHOW edition")))
                    .containsSubsequence("n", "2", "\"3\"");
        }
        for (String properties : List.of("?edition=1", "?edition=2")) {
            assertThat(releasedShell(url + properties, "DELETE FROM t WHERE id > 0"))
                    .contains("22023", "remove the setting", "CHANGELOG.md");
        }
        assertThat(answer(url, "SELECT COUNT(*) FROM t")).isEqualTo("2");
    }

    @Test
    void aServerOfTheLastReleaseGivesThisDriverTheOneMeaning() throws Exception {
        String url = startOf(ReleasedJar.of(ReleasedJar.LAST), "server", "--memory", "--no-auth")
                .awaitReady()
                .url();
        run(url, FILL);
        String views =
                "CREATE TEMPORARY VIEW own AS SELECT (SELECT VALUE id FROM t WHERE id = 1) AS v; SELECT v FROM own;"
                        + " CREATE OR REPLACE VIEW kept AS SELECT (SELECT VALUE id FROM t WHERE id = 2) AS v; SELECT v FROM kept";
        for (String execution : List.of("server", "driver")) {
            assertThat(answer(url + "?execution=" + execution, UNDONE + ";" + views))
                    .isEqualTo("2 [1] [2]");
        }
        assertThat(results(releasedShell(url, "SELECT v FROM kept"))).containsExactly("v", "\"[2]\"");
    }

    /** The texts of messages may change, and a newer server may warn of more. */
    private static List<String> results(String output) {
        // The JVM ends its own warnings about native access with an empty line.
        return output.replaceAll("(?m)^(WARNING: Restricted methods.*\\R)\\R", "$1")
                .lines()
                .filter(line -> !line.startsWith("WARNING"))
                .map(line -> line.replaceFirst("^(ERROR \\w+).*", "$1"))
                .toList();
    }

    @Test
    void theLastReleaseOpensANewDirectoryWithTheOneMeaning() throws Exception {
        String url = "jdbc:partita:file:" + folder.resolve("data");
        run(url, FILL);
        assertThat(results(releasedShell(url, UNDONE))).containsExactly("n", "2");
    }

    @Test
    void atAmazonOnlyTheUrlCounts() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, true)) {
            run(amazon.url(), "ALTER DATABASE IF EMPTY SET dialect = postgresql; CREATE DATABASE shop");
            assertThat(answer(
                            amazon.url() + "&database=shop",
                            IN_FORCE + "; ALTER DATABASE shop SET dialect = postgresql"))
                    .startsWith("sql")
                    .contains("in the URL");
        }
    }
}
