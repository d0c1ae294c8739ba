package io.partita.shell;

import static io.partita.shell.EditionClients.FILL;
import static io.partita.shell.EditionClients.IN_FORCE;
import static io.partita.shell.EditionClients.UNDONE;
import static io.partita.shell.EditionClients.answer;
import static io.partita.shell.EditionClients.psql;
import static io.partita.shell.EditionClients.releasedShell;
import static io.partita.shell.EditionClients.run;
import static io.partita.shell.EditionClients.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

/** The edition of a database behind servers, nodes and gateways, also beside release 0.5.0. */
@Tag("ci")
@Timeout(600)
class ServedEditionTest {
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
        run("jdbc:partita:file:" + data + "?edition=3", FILL);
        assertThat(EditionClients.workbench(data, UNDONE)).contains("\"edition\":\"3\"");
        String url = start("server", "--data=" + data, "--no-auth", "--pg-port=" + port)
                .awaitReady()
                .url();
        awaitLog(url + "?edition=3");
        assertThat(answer(url + "?execution=server", UNDONE)).isEqualTo("2");
        assertThat(answer(url + "?execution=driver", UNDONE)).isEqualTo("2");
        assertThat(psql(port, UNDONE)).isEqualTo("2");
        assertThat(psql(port, "ALTER DATABASE partita SET timezone = 'Asia/Tokyo'"))
                .isEmpty();
        assertThat(psql(port, "SET partita.edition = 1; RESET ALL; SHOW partita.edition; SHOW timezone"))
                .isEqualTo("3\nAsia/Tokyo");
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
        Process gateway = EditionClients.command(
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
    void threeNodesAgreeOnTheEdition() throws Exception {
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
            assertThat(answer(url + "&database=shop", IN_FORCE)).isEqualTo("3 postgresql");
            assertThat(answer(url, UNDONE)).isEqualTo("2");
        }
        assertThat(folder.resolve("log")).content().doesNotContain("ALTER DATABASE");
    }

    @Test
    void theOptionLeavesAnOlderDirectoryAndNamesTheCure() throws Exception {
        Path data = folder.resolve("data");
        run("jdbc:partita:file:" + data, FILL);
        String url = start("server", "--data=" + data, "--no-auth", "--edition=3", "--pg-port=" + port)
                .awaitReady()
                .url();
        String ofPort = "jdbc:postgresql://127.0.0.1:" + port + "/partita";
        awaitLog("ALTER DATABASE partita SET edition = 3");
        assertThat(answer(ofPort, IN_FORCE)).isEqualTo("3 postgresql");
        assertThat(answer(url, IN_FORCE + "; ALTER DATABASE partita SET edition = 2"))
                .isEqualTo("1 sql");
        assertThat(answer(ofPort, IN_FORCE)).isEqualTo("2 postgresql");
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
    void everyUserGetsTheEditionAndOnlyAnAdministratorChangesIt() throws Exception {
        String reader = user("reader", "GetItem", "t");
        String writer = user("writer", "*Item, Scan, DescribeTable", "*");
        String creator = user("creator", "CreateTable, DescribeTable", "partita_db.*");
        String owner = user("owner", "*", "partita_db.driver.*");
        String url = start("server", "--data=" + folder.resolve("data"), "--edition=3", "--pg-port=" + port)
                .awaitReady()
                .url();
        String change = IN_FORCE + "; ALTER DATABASE partita SET edition = 1";
        assertThat(answer("jdbc:postgresql://127.0.0.1:" + port + "/partita" + reader, change))
                .startsWith("3 postgresql 42501");
        for (String execution : List.of("server", "driver")) {
            for (String user : List.of(reader, writer, creator, owner)) {
                assertThat(answer(url + user + "&execution=" + execution, change))
                        .startsWith("3 sql ")
                        .contains("needs an administrator");
            }
            run(
                    url + creator + "&execution=" + execution,
                    "CREATE DATABASE " + execution + "; ALTER DATABASE IF EMPTY SET edition = 1");
        }
        assertThat(answer(url + owner + "&database=driver", IN_FORCE + "; ALTER DATABASE driver SET edition = 2"))
                .isEqualTo("3 sql");
        assertThat(answer(url + owner + "&database=driver", IN_FORCE)).isEqualTo("2 sql");
    }

    @Test
    void releasedProgramsKeepTheirAnswers() throws Exception {
        String old = startOf(ReleasedJar.of("0.5.0"), "server", "--memory", "--no-auth")
                .awaitReady()
                .url();
        String url = start("server", "--memory", "--no-auth", "--edition=3")
                .awaitReady()
                .url();
        String script = """
                CREATE TABLE t (id INT, active SMALLINT, fee DECIMAL(6, 2)); INSERT INTO t VALUES (1, 1, 2.50), (2, 0, 10);
                UPDATE t SET actve = 0 WHERE id = 1; SELECT 'EUR ' || fee AS fee FROM t WHERE active <> TRUE ORDER BY id; INSERT INTO t VALUES (1, 1, 1);
                %s; DROP TABLE t; SHOW TABLES; CREATE DATABASE IF NOT EXISTS made""".formatted(UNDONE);
        for (String properties : List.of("", "?edition=2", "?edition=2&database=made", "?execution=driver")) {
            assertThat(results(releasedShell(url + properties, script)))
                    .contains("\"EUR 2.5\"")
                    .isEqualTo(results(releasedShell(old + properties, script)));
        }
        assertThat(answer(url + "?database=made", IN_FORCE)).isEqualTo("1 sql");

        assertThatThrownBy(() -> answer(old + "?edition=3", IN_FORCE)).hasMessageContaining("has no edition 3");
        assertThat(answer(old + "?edition=2&execution=server", "SELECT 1; SET edition = 3"))
                .startsWith("1 ")
                .contains("has no edition 3");
        assertThat(answer(old + "?edition=3&execution=driver", IN_FORCE + "; ALTER DATABASE partita SET edition = 3"))
                .startsWith("3 sql")
                .contains("0.6.0 or later");
    }

    /** The texts of messages may change, and a newer server may warn of more. */
    private static List<String> results(String output) {
        return output.lines()
                .filter(line -> !line.startsWith("WARNING"))
                .map(line -> line.replaceFirst("^(ERROR \\w+).*", "$1"))
                .toList();
    }

    @Test
    void theReleaseOpensADirectoryOfEditionThreeInItsOwnEdition() throws Exception {
        String url = "jdbc:partita:file:" + folder.resolve("data");
        run(url + "?edition=3", FILL);
        assertThat(results(releasedShell(url, UNDONE))).containsExactly("n", "0");
        assertThat(answer(url, IN_FORCE)).isEqualTo("3 sql");
    }

    @Test
    void atAmazonOnlyTheUrlCounts() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, true)) {
            run(amazon.url() + "&edition=3", "ALTER DATABASE IF EMPTY SET edition = 3; CREATE DATABASE shop");
            assertThat(answer(amazon.url() + "&database=shop", IN_FORCE + "; ALTER DATABASE shop SET edition = 3"))
                    .startsWith("1 sql")
                    .contains("in the URL");
        }
    }
}
