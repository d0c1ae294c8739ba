package io.partita.tck.benchmark;

import io.partita.tck.benchmark.process.SingleServer;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import io.partita.tck.fixtures.ThreeNodes;
import io.partita.tck.sql.tpch.TpchTables;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** What a dashboard asks of 1.5 million rows, warm: of a SQL table, of an entity view, beside a writer, and on three nodes. */
record DashboardReports(Report report, Path directory) {

    private static final int RUNS = 7;
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(10);

    private static final List<String> TABLES = List.of(
            "CREATE TABLE riders (id INT PRIMARY KEY, plan TEXT, town TEXT)",
            "INSERT INTO riders SELECT n, 'plan ' || n % 4, 'town ' || n % 300 FROM generate_series(0, 49999) g (n)",
            """
            CREATE TABLE trips (id BIGINT PRIMARY KEY, rider INT, station TEXT, vehicle TEXT, minutes INT, fare NUMERIC(8, 2), tip NUMERIC(4, 1),
                remark TEXT, started TIMESTAMPTZ)""",
            """
            INSERT INTO trips SELECT n, n::bigint * 6007 % 50000, 'station ' || n::bigint * 131 % 3000, 'vehicle ' || n % 7, n::bigint * 37 % 120,
                n::bigint * 15485863 % 9000 * 0.01, CASE WHEN n % 4 > 0 THEN n % 31 * 0.5 END, 'left at dock ' || n::bigint * 613 % 999983 || ' in order',
                TIMESTAMPTZ '2025-01-01 00:00:00+00' + n::bigint * 7727 % 31536000 * INTERVAL '1 second'
            FROM generate_series(1, 1500000) g (n)""",
            "ANALYZE");

    private static final List<String> DOCUMENTS =
            List.of("CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY)", """
            INSERT INTO app (pk, sk, id, rider, station, vehicle, minutes, fare, tip, remark, started)
            SELECT 'RIDER#' || rider, 'TRIP#' || id, id, rider, station, vehicle, minutes, fare, tip, remark,
                TO_CHAR(started, 'YYYY-MM-DD"T"HH24:MI:SS"Z"') FROM trips""", """
            CREATE VIEW app_trips AS SELECT id, rider, station, vehicle, minutes, fare, tip, remark, started FROM app WHERE begins_with(sk, 'TRIP#')
            WITH RULES (id NUMBER, rider NUMBER, station STRING, vehicle STRING, minutes NUMBER, fare NUMBER, tip NUMBER, remark STRING,
                started TIMESTAMPTZ)""", "ANALYZE app");

    /** Each reads the table that stands for its question mark. */
    private static final List<Map.Entry<String, String>> REPORTS = List.of(
            Map.entry(
                    "a filter",
                    "SELECT COUNT(*), AVG(fare) FROM ? WHERE minutes BETWEEN 10 AND 19 AND vehicle <> 'vehicle 3'"),
            Map.entry("groups", "SELECT vehicle, COUNT(*), SUM(fare), MAX(minutes) FROM ? GROUP BY vehicle"),
            Map.entry(
                    "months", "SELECT DATE_TRUNC('month', started), COUNT(*), SUM(fare) FROM ? GROUP BY 1 ORDER BY 1"),
            Map.entry("top ten", "SELECT id, rider, fare FROM ? ORDER BY fare DESC, id LIMIT 10"),
            Map.entry("distinct counts", "SELECT vehicle, COUNT(DISTINCT station) FROM ? GROUP BY vehicle"),
            Map.entry("LIKE", "SELECT COUNT(*), SUM(minutes) FROM ? WHERE remark LIKE '%dock 42%'"),
            Map.entry(
                    "a join to 50,000 rows",
                    "SELECT r.town, SUM(t.fare) FROM ? t JOIN riders r ON r.id = t.rider GROUP BY r.town"),
            Map.entry(
                    "CASE, FILTER, a decimal key",
                    "SELECT tip, SUM(CASE WHEN minutes > 60 THEN fare ELSE 0 END), COUNT(*) FILTER (WHERE fare < 5) FROM ? GROUP BY tip"),
            Map.entry("a chart of Superset", """
            SELECT DATE_TRUNC('week', started) AS started, vehicle AS vehicle, SUM(fare + COALESCE(tip, 0)) AS total FROM ?
            WHERE started >= TO_TIMESTAMP('2025-04-01 00:00:00.000000', 'YYYY-MM-DD HH24:MI:SS.US')
                AND started < TO_TIMESTAMP('2025-10-01 00:00:00.000000', 'YYYY-MM-DD HH24:MI:SS.US')
            GROUP BY DATE_TRUNC('week', started), vehicle ORDER BY total DESC LIMIT 10000"""));

    void run() throws Exception {
        int port = FreePorts.one();
        // The scan policy would refuse the reports on the document table.
        try (ServingProcess server = SingleServer.in(directory, port, "--pg-property=scanPolicy=allow")
                .launch()) {
            server.awaitReady();
            measure(port);
        }
    }

    private void measure(int port) throws Exception {
        try (Connection ours = connect(port)) {
            TpchTables.execute(ours, TABLES);
            TpchTables.execute(ours, DOCUMENTS);
            try (PostgreSqlServer peer = PostgreSqlServer.startDurable();
                    Connection theirs = peer.connect("")) {
                TpchTables.execute(theirs, TABLES);
                TpchTables.execute(theirs, List.of("CREATE VIEW app_trips AS SELECT * FROM trips", "VACUUM"));
                compare("a SQL table", "trips", ours, theirs);
                compare("an entity view, with times as text", "app_trips", ours, theirs);
                onThreeNodes(ours);
                besideWriters(
                        List.of(connect(port), peer.connect("")),
                        () -> compare("beside a writer", "trips", ours, theirs));
            }
        }
    }

    private static Connection connect(int port) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/partita", "reader", "");
    }

    private Void compare(String title, String table, Connection ours, Connection theirs) throws SQLException {
        QueryComparison comparison = new QueryComparison(report, ours, theirs, RUNS);
        comparison.heading(title);
        for (Map.Entry<String, String> each : REPORTS) {
            comparison.compare(each.getKey(), each.getValue().replace("?", table));
        }
        return null;
    }

    /** Each writer changes every hundredth row, and goes on changing those one by one. */
    private static void besideWriters(List<Connection> writers, Callable<?> reports) throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (Connection ours = writers.get(0);
                Connection theirs = writers.get(1)) {
            for (Connection writer : List.of(ours, theirs)) {
                TpchTables.execute(writer, List.of("UPDATE trips SET minutes = minutes + 1 WHERE id % 100 = 0"));
            }
            Future<?> measured = thread.submit(reports);
            for (long id = 100; !measured.isDone(); id = (id + 791_900) % 1_500_000) {
                for (Connection writer : writers) {
                    TpchTables.execute(writer, List.of("UPDATE trips SET minutes = minutes + 1 WHERE id = " + id));
                }
                Thread.sleep(BETWEEN_WRITES.toMillis());
            }
            measured.get();
        } finally {
            thread.shutdownNow();
        }
    }

    private void onThreeNodes(Connection single) throws Exception {
        List<Integer> ports = List.of(FreePorts.one(), FreePorts.one(), FreePorts.one());
        try (ThreeNodes cluster = ThreeNodes.in(directory, i -> List.of("--no-auth", "--pg-port=" + ports.get(i)))) {
            for (ServingProcess node : cluster.nodes()) {
                node.launch();
            }
            cluster.awaitReady();
            try (Connection ours = connect(ports.get(0))) {
                TpchTables.execute(ours, TABLES);
                compare("three nodes, beside the single server in the place of PostgreSQL", "trips", ours, single);
            }
        }
    }
}
