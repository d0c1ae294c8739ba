package io.partita.tck.benchmark;

import io.partita.tck.benchmark.process.SingleServer;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import io.partita.tck.sql.online.BusyShop;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.concurrent.Callable;

/** The longest waits of readers and writers while a table changes, at a durable server of Partita and at one of PostgreSQL. */
record OnlineChanges(Settings settings, Report report, Path directory) {

    private static final int WARM_UP_TURNS = 200;

    void run() throws Exception {
        int port = FreePorts.one();
        try (ServingProcess server = SingleServer.in(directory, port, "--pg-property=scanPolicy=allow")
                .start()) {
            server.awaitReady();
            measure(
                    "Partita",
                    () -> DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/partita?user=shop"));
        }
        try (PostgreSqlServer peer = PostgreSqlServer.startDurable()) {
            measure("PostgreSQL", () -> peer.connect(""));
        }
    }

    private void measure(String name, Callable<Connection> connections) throws Exception {
        try (BusyShop shop = new BusyShop(connections, settings.rows());
                Connection connection = connections.call();
                Statement statement = connection.createStatement()) {
            shop.start(1, WARM_UP_TURNS);
            report.heading(name + ", " + settings.rows()
                    + " rows: seconds of the change, of the longest read and of the longest write");
            for (String change : BusyShop.CHANGES) {
                long began = System.nanoTime();
                statement.execute(change);
                double seconds = (System.nanoTime() - began) / 1e9;
                BusyShop.Waits waits = shop.takeWaits();
                report.line(
                        "  %7.2f %6.2f %6.2f  %s",
                        seconds, waits.read().toMillis() / 1e3, waits.write().toMillis() / 1e3, change);
            }
            shop.finish();
            report.line("  no statement has failed, and no write is lost");
        }
    }
}
