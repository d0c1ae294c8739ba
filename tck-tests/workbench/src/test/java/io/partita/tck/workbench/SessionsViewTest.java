package io.partita.tck.workbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An operator on one node deals with what runs on another. */
@Tag("extended")
final class SessionsViewTest {
    @RegisterExtension
    private final WorkbenchScene scene = new WorkbenchScene();

    @Test
    void aBlockingSessionIsEndedAndACostlyStatementExplained(@TempDir Path directory) throws Exception {
        int first = FreePorts.consecutive(4);
        try (ServingProcess near = node(directory, "near", first, first);
                ServingProcess far = node(directory, "far", first + 2, first);
                WorkbenchProcess workbench =
                        new WorkbenchProcess(near.awaitReady().url());
                Connection forgotten =
                        DriverManager.getConnection(far.awaitReady().url() + "?dialect=postgresql&findRouters=false");
                Connection application = DriverManager.getConnection(near.url() + "?dialect=postgresql");
                Statement holder = forgotten.createStatement();
                Statement waiter = application.createStatement()) {
            holder.execute("CREATE TABLE orders (id INT PRIMARY KEY, customer INT)");
            holder.execute("INSERT INTO orders SELECT n, n % 50 FROM generate_series(1, 500) n");
            holder.execute("SELECT id FROM orders WHERE customer = 7");
            Browser page = scene.browser();
            page.open(workbench.address());
            page.shows(near.url()).view("Operations");
            forgotten.setAutoCommit(false);
            holder.execute("SELECT * FROM orders WHERE id = 1 FOR UPDATE");
            waiter.execute("SET lock_timeout = '5min'");
            FutureTask<Integer> update =
                    new FutureTask<>(() -> waiter.executeUpdate("UPDATE orders SET customer = 0 WHERE id = 1"));
            new Thread(update).start();

            page.shows("near leads", "127.0.0.1:" + (first + 2)).lacks("no leader", "one process");
            page.shows("blocks 1 session", "waits for").photograph("sessions");
            assertThat(page.texts("tr:has(.badge.error) td")).contains("far");
            page.clickBeside("blocks 1 session")
                    .shows("Its transaction began")
                    .lacks("Cancel its statement")
                    .photograph("end-session")
                    .confirm("End the session")
                    .lacks("blocks 1 session");

            assertThat(update.get()).isOne();
            assertThatThrownBy(forgotten::commit).isInstanceOf(SQLException.class);
            page.clickBeside("WHERE customer")
                    .shows("SegmentedScan", "CREATE INDEX ON")
                    .photograph("statement");
        }
    }

    private static ServingProcess node(Path directory, String name, int port, int first) throws IOException {
        List<String> options = List.of(
                "node",
                "--node-id=" + name,
                "--no-auth",
                "--data=" + directory.resolve(name),
                "--listen=127.0.0.1:" + port,
                "--join=127.0.0.1:" + first);
        return new ServingProcess(FreePorts.one(), directory.resolve(name + ".log"), options)
                .start("-XX:TieredStopAtLevel=1");
    }
}
