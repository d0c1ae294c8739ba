package io.partita.tck.workbench;

import static io.partita.tck.workbench.WorkbenchScene.MARKUP;
import static io.partita.tck.workbench.WorkbenchScene.quoted;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Watching a database, and what the page shows when something goes away. */
final class OperationsViewTest {

    @RegisterExtension
    private final WorkbenchScene scene = new WorkbenchScene();

    @Test
    void itShowsUnitsAndHotKeysAndRestoresABackup() throws Exception {
        scene.sql(
                "CREATE TABLE votes (id TEXT PRIMARY KEY, n INT) WITH (read_units = 20, write_units = 10)",
                "INSERT INTO votes VALUES (" + quoted(MARKUP, '\'') + ", 1)");
        Browser page =
                scene.open("Operations").shows("votes write " + MARKUP, "No table has a replica", "--at HOST:PORT");
        page.click("Back up a table")
                .confirm("Back up")
                .click("Restore")
                .confirm("Restore")
                .shows("votes_restored");
        assertThat(scene.sql("SELECT id FROM votes_restored")).isEqualTo(MARKUP);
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
                WorkbenchProcess workbench = new WorkbenchProcess(node.url(), "--at=127.0.0.1:" + nodes)) {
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
