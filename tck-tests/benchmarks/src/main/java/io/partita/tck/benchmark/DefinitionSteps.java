package io.partita.tck.benchmark;

import io.partita.tck.benchmark.data.Orders;
import io.partita.tck.benchmark.process.BulkServer;
import io.partita.tck.benchmark.process.SingleServer;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The steps of a long history of migrations, at a durable server of Partita and at one of PostgreSQL. Each is a transaction with one definition. */
record DefinitionSteps(Report report, Path directory) {
    private static final int STEPS = 300;
    private static final int ROUNDS = 4;

    /** The number of a step stands for #. Each table gets all of these, one after the other. */
    private static final List<String> DEFINITIONS = List.of(
            "CREATE TABLE t# (id SERIAL PRIMARY KEY, name TEXT NOT NULL, n INT)",
            "ALTER TABLE t# ADD COLUMN note TEXT",
            "CREATE INDEX by_name_# ON t# (name)",
            "ALTER TABLE t# ADD UNIQUE (n)",
            "ALTER TABLE t# RENAME COLUMN note TO remark",
            "DROP INDEX by_name_#");

    void run() throws Exception {
        int port = FreePorts.one();
        try (ServingProcess server = SingleServer.in(directory, port)
                        .start(BulkServer.tuning())
                        .awaitReady();
                PostgreSqlServer peer = PostgreSqlServer.startDurable();
                Connection theirs = peer.connect("");
                Connection ours =
                        DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/partita?user=ann")) {
            report.heading(STEPS + " transactions with one definition and one insert; in seconds");
            report.line("  %-26s %10s %8s %6s %8s", "", "PostgreSQL", "Partita", "times", "its CPU");
            for (Connection each : List.of(theirs, ours)) {
                Orders.execute(each, "CREATE TABLE history (step INT PRIMARY KEY)");
            }
            for (int round = 0; round < ROUNDS; round++) {
                double their = seconds(theirs, round * STEPS);
                long before = server.cpuTime().toMillis();
                double our = seconds(ours, round * STEPS);
                report.line(
                        "  %-26s %10.2f %8.2f %6.1f %8.1f",
                        round == 0 ? "in a new process" : "after " + round * STEPS + " steps",
                        their,
                        our,
                        our / their,
                        (server.cpuTime().toMillis() - before) / 1e3);
            }
            Orders.requireRows(ours, "history", ROUNDS * STEPS);
        }
    }

    private static double seconds(Connection connection, int first) throws SQLException {
        long start = System.nanoTime();
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            for (int step = first; step < first + STEPS; step++) {
                statement.execute(
                        DEFINITIONS.get(step % DEFINITIONS.size()).replace("#", "" + step / DEFINITIONS.size()));
                statement.execute("INSERT INTO history VALUES (" + step + ")");
                connection.commit();
            }
        }
        connection.setAutoCommit(true);
        return (System.nanoTime() - start) / 1e9;
    }
}
