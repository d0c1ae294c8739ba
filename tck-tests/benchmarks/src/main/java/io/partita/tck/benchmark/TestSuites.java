package io.partita.tck.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.jdbc.PartitaConnection;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the tests of an application ask of a database in memory, in a fresh JVM and beside H2: a schema, the statements of a mapper, and fresh databases. */
public final class TestSuites {
    private static final int TABLES = 50;
    private static final int TESTS = 200;
    private static final int STARTS = 3;
    private static final List<String> FIGURES = List.of(
            "to the first row",
            "the schema",
            "300 statements",
            "both in a second database",
            "the whole process so far",
            "200 tests, each on a copy",
            "one copy",
            "200 tests, each restored");

    /** The number of a table stands for #, and that of its parent for @. */
    private static final List<String> STATEMENTS = List.of(
            "INSERT INTO entity_# (id, code, title, amount, parent_id) VALUES (?, 'c', 'a title', 2.50, 1)",
            "SELECT e.id, e.code, e.title, e.amount, e.created_at, e.parent_id FROM entity_# e WHERE e.id = ?",
            "UPDATE entity_# SET title = 'another', revision = revision + 1 WHERE id = ? AND revision = 0",
            "SELECT e.id, e.title, p.title FROM entity_# e LEFT JOIN entity_@ p ON p.id = e.parent_id WHERE e.id = ?",
            "SELECT COUNT(*) FROM entity_# e WHERE e.parent_id = ?",
            "DELETE FROM entity_# WHERE id = ?");

    private TestSuites() {}

    private interface Work {
        void run() throws SQLException;
    }

    /** In the fresh JVM: the argument begins the URLs. Prints the milliseconds of each figure. */
    public static void main(String[] arguments) throws SQLException {
        String url = arguments[0];
        List<Double> times = new ArrayList<>();
        times.add(time(() -> ColdStart.main(new String[] {url})));
        try (Connection first = DriverManager.getConnection(url + "first")) {
            times.add(time(() -> migrate(first)));
            times.add(time(() -> useAll(first)));
            times.add(time(() -> {
                try (Connection second = DriverManager.getConnection(url)) {
                    migrate(second);
                    useAll(second);
                }
            }));
            times.add((double) ProcessHandle.current()
                    .info()
                    .totalCpuDuration()
                    .orElseThrow()
                    .toMillis());
            boolean copies = first.isWrapperFor(PartitaConnection.class);
            times.add(time(() -> onFreshDatabases(url, copies, 3)));
            times.add(time(() -> onFreshDatabases(url, copies, 0)) / TESTS);
            times.add(copies ? time(() -> restoring(first)) : times.get(FIGURES.size() - 3));
        }
        System.out.println(times.stream().map(String::valueOf).collect(Collectors.joining(" ")));
    }

    /** The processor time of this thread. */
    private static double time(Work work) throws SQLException {
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        work.run();
        return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1e6;
    }

    private static void migrate(Connection database) throws SQLException {
        try (Statement statement = database.createStatement()) {
            for (int table = 0; table < TABLES; table++) {
                statement.execute(named("""
                        CREATE TABLE entity_# (id BIGINT PRIMARY KEY, code VARCHAR(20) NOT NULL, title VARCHAR(200), amount DECIMAL(12, 2),
                            created_at TIMESTAMP, revision INT DEFAULT 0 NOT NULL, parent_id BIGINT)""", table));
                if (table % 12 < 7) {
                    statement.execute(named("CREATE INDEX entity_#_code ON entity_# (code)", table));
                }
            }
            for (int table = 5; table < TABLES; table++) {
                statement.execute(named(
                        "ALTER TABLE entity_# ADD CONSTRAINT entity_#_parent FOREIGN KEY (parent_id) REFERENCES entity_@ (id)",
                        table));
            }
            for (int table = 0; table < TABLES / 3 + 1; table++) {
                statement.execute(named("INSERT INTO entity_# (id, code) VALUES (1, 'first')", table));
            }
        }
    }

    private static String named(String statement, int table) {
        return statement.replace("#", "" + table).replace("@", "" + table / 3);
    }

    private static void useAll(Connection database) throws SQLException {
        use(database, 0, TABLES);
    }

    private static void use(Connection database, int first, int tables) throws SQLException {
        for (int table = first; table < first + tables; table++) {
            for (String text : STATEMENTS) {
                try (PreparedStatement statement = database.prepareStatement(named(text, table % TABLES))) {
                    statement.setLong(1, 2);
                    if (statement.execute() ? !statement.getResultSet().next() : statement.getUpdateCount() != 1) {
                        throw new IllegalStateException("no row for " + text);
                    }
                }
            }
        }
    }

    private static void onFreshDatabases(String url, boolean copies, int tablesOfATest) throws SQLException {
        for (int test = 0; test < TESTS; test++) {
            try (Connection database = DriverManager.getConnection(copies ? url + "?template=first" : url)) {
                if (!copies) {
                    migrate(database);
                }
                use(database, test, tablesOfATest);
            }
        }
    }

    private static void restoring(Connection database) throws SQLException {
        PartitaConnection.SavedDatabase saved =
                database.unwrap(PartitaConnection.class).saveDatabase();
        for (int test = 0; test < TESTS; test++) {
            use(database, test, 3);
            saved.restore();
        }
    }

    static void run(Report report) throws IOException, InterruptedException {
        List<List<Double>> ours = new ArrayList<>();
        List<List<Double>> theirs = new ArrayList<>();
        for (int start = 0; start < STARTS; start++) {
            ours.add(inFreshJvm("jdbc:partita:mem:"));
            theirs.add(inFreshJvm("jdbc:h2:mem:"));
        }
        report.heading("a test suite in a fresh JVM, in ms of processor time, median of " + STARTS
                + "; H2 runs the script for each test");
        report.line("  %-28s %9s %9s %6s", "", "H2", "Partita", "ratio");
        for (int place = 0; place < FIGURES.size(); place++) {
            double our = median(ours, place);
            double their = median(theirs, place);
            report.line("  %-28s %,9.1f %,9.1f %6.2f", FIGURES.get(place), their, our, their / our);
        }
    }

    private static double median(List<List<Double>> runs, int place) {
        return Series.median(runs.stream().map(run -> run.get(place)).toList());
    }

    private static List<Double> inFreshJvm(String url) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-cp",
                        System.getProperty("java.class.path"),
                        TestSuites.class.getName(),
                        url)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> lines = new String(process.getInputStream().readAllBytes(), UTF_8)
                .lines()
                .toList();
        if (process.waitFor() != 0) {
            throw new IOException("the suite has failed at " + url);
        }
        return Stream.of(lines.get(lines.size() - 1).split(" "))
                .map(Double::valueOf)
                .toList();
    }
}
