package io.partita.tck.workbench;

import static io.partita.tck.workbench.WorkbenchScene.MARKUP;
import static io.partita.tck.workbench.WorkbenchScene.quoted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import io.partita.tck.fixtures.ThreeNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Watching a database, and what the page shows when something goes away. */
@Tag("extended")
final class OperationsViewTest {

    @RegisterExtension
    private final WorkbenchScene scene = new WorkbenchScene();

    @Test
    void itShowsPartitionsAndHotKeysAndRestoresABackup() throws Exception {
        scene.sql(
                "CREATE TABLE votes (id TEXT PRIMARY KEY, n INT) WITH (read_units = 20, write_units = 10)",
                "INSERT INTO votes VALUES (" + quoted(MARKUP, '\'') + ", 1)");
        Browser page = scene.open("Operations");
        Eventually.holds(() -> {
            scene.sql("UPDATE votes SET n = n + 1 WHERE id = " + quoted(MARKUP, '\''));
            assertThat(page.texts(".heat .group")).contains("votes write");
        });
        page.shows(MARKUP, "No table has a replica", "one process");
        page.click("Back up a table")
                .confirm("Back up")
                .click("Restore")
                .click("Restore")
                .confirm("Close")
                .shows("votes_restored");
        assertThat(scene.sql("SELECT id FROM votes_restored")).isEqualTo(MARKUP);
    }

    @Test
    void aTableIsRestoredToATime() throws Exception {
        scene.sql(
                "CREATE TABLE drafts (id INT PRIMARY KEY) WITH (pitr = 1)",
                "INSERT INTO drafts VALUES (1)",
                "RESTORE TABLE drafts AS begun");
        String time = scene.sql("SELECT NOW()");
        scene.sql("DROP TABLE begun", "DELETE FROM drafts WHERE id = 1");
        Browser page = scene.open("Operations").click("Restore");
        page.type("Time", "1999-01-01 00:00").click("Restore").shows("must be within");
        page.type("Time", time).click("Restore").confirm("Close").shows("drafts_restored");
        assertThat(scene.sql("SELECT id FROM drafts_restored")).isEqualTo("1");
    }

    @Test
    @SuppressWarnings("try") // The test kills a region early.
    void itShowsThrottledKeysAndARegionThatIsAway(@TempDir Path directory) throws Exception {
        int port = FreePorts.consecutive(2);
        try (ServingProcess us = region(directory, "us", port, "eu=http://127.0.0.1:" + (port + 1));
                ServingProcess eu = region(directory, "eu", port + 1, "us=http://127.0.0.1:" + port);
                WorkbenchProcess workbench =
                        new WorkbenchProcess(us.awaitReady().url());
                Connection connection = DriverManager.getConnection(us.url() + "?retries=0");
                Statement statement = connection.createStatement()) {
            eu.awaitReady();
            statement.execute(
                    "CREATE TABLE votes (id TEXT PRIMARY KEY, v TEXT) WITH (read_units = 100, write_units = 1)");
            statement.execute("ALTER TABLE votes ADD REPLICA 'eu'");
            assertThatThrownBy(() -> {
                        for (char c = 'a'; c < 'z'; c++) {
                            statement.execute("UPSERT INTO votes VALUES ('ada', REPEAT('" + c + "', 300000))");
                        }
                    })
                    .hasMessageContaining("throughput");
            Browser page = scene.browser();
            page.open(workbench.address());
            page.shows(us.url()).view("Operations");
            page.shows("ada", "active");
            assertThat(page.texts(".badge.error")).containsExactly("1", "1");
            eu.close();
            page.shows("stalled");
        }
    }

    private static ServingProcess region(Path directory, String name, int port, String peer) throws IOException {
        List<String> options = List.of(
                "server",
                "--no-auth",
                "--throttle",
                "--data=" + directory.resolve(name),
                "--region=" + name,
                "--peer-region=" + peer);
        return new ServingProcess(port, directory.resolve(name + ".log"), options).start("-XX:TieredStopAtLevel=1");
    }

    @Test
    void itShowsANodeOfAClusterThatIsAway(@TempDir Path directory) throws Exception {
        try (ThreeNodes cluster = ThreeNodes.in(directory, i -> List.of("--no-auth"))) {
            for (ServingProcess node : cluster.nodes()) {
                node.start("-XX:TieredStopAtLevel=1");
            }
            cluster.awaitReady();
            try (WorkbenchProcess workbench =
                    new WorkbenchProcess(cluster.nodes().get(0).url())) {
                Browser page = scene.browser();
                page.open(workbench.address());
                page.shows("no tables").view("Operations");
                page.shows("node-0", "node-1", "node-2", "zone-2", " leads");
                Eventually.holds(() -> assertThat(page.texts(".badge.error")).isEmpty());
                cluster.nodes().get(2).close();
                Eventually.holds(() -> assertThat(page.texts(".badge.error"))
                        .contains("node-2")
                        .doesNotContain("no leader"));
            }
        }
    }

    @Test
    @SuppressWarnings("try") // The test kills the source early.
    void itShowsTheStateOfAMirror(@TempDir Path directory) throws Exception {
        try (ServingProcess source = new ServingProcess(
                        FreePorts.one(),
                        directory.resolve("log"),
                        List.of("server", "--no-auth", "--data=" + directory.resolve("source")))
                .start("-XX:TieredStopAtLevel=1")
                .awaitReady()) {
            try (Connection connection = DriverManager.getConnection(source.url());
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE app (id STRING PARTITION KEY) WITH (stream = 'new')");
            }
            try (WorkbenchProcess workbench =
                    new WorkbenchProcess("jdbc:partita:mem:m?mirrorTables=app&mirrorMaxLag=3&mirror=" + source.url())) {
                Browser page = scene.browser();
                page.open(workbench.address());
                page.shows("app").view("Operations");
                page.shows("following");
                source.close();
                page.shows("stale");
            }
        }
    }

    @Test
    @SuppressWarnings("try") // The test kills both processes early.
    void aServerAndThenTheWorkbenchGoAway(@TempDir Path directory) throws Exception {
        Browser page = scene.browser();
        int nodes = FreePorts.consecutive(2);
        List<String> options = List.of(
                "node",
                "--node-id=solo",
                "--no-auth",
                "--data=" + directory.resolve("data"),
                "--listen=127.0.0.1:" + nodes,
                "--join=127.0.0.1:" + nodes);
        try (ServingProcess node = new ServingProcess(FreePorts.one(), directory.resolve("log"), options)
                        .start("-XX:TieredStopAtLevel=1")
                        .awaitReady();
                WorkbenchProcess workbench = new WorkbenchProcess(node.url())) {
            page.open(workbench.address());
            page.shows("no tables").view("Operations");
            page.shows("solo leads");
            node.close();
            page.shows("check that the server runs").view("SQL");
            workbench.close();
            page.write("SELECT 1").click("Run").shows("The workbench does not answer");
        }
    }
}
