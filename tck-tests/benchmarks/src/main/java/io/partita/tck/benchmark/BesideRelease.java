package io.partita.tck.benchmark;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;

/**
 * This build beside the jar of a release, each in a class loader of its own. The release runs twice, so that its ratio
 * to itself shows the noise of the run.
 */
final class BesideRelease {
    /** Differences of a few percent need many turns. */
    private static final int TURNS_A_ROUND = 7;

    private static final int BATCH = 500;

    private final Settings settings;
    private final Report report;
    private final Path directory;

    private record Build(String name, Driver driver) {}

    private interface Work {
        Workload.Operation on(Connection connection) throws SQLException;
    }

    BesideRelease(Settings settings, Report report, Path directory) {
        this.settings = settings;
        this.report = report;
        this.directory = directory;
    }

    void run() throws Exception {
        String released = System.getProperty("released.jar");
        if (released == null) {
            report.heading("no comparison with a release: name its jar with -Dreleased.jar=PATH");
            return;
        }
        String own = System.getProperty("java.class.path");
        List<Build> builds =
                List.of(load("release", released), load("this build", own), load("release again", released));
        for (Workload workload : List.of(Workload.POINT, Workload.QUERY)) {
            Work reads = connection -> workload.operation(connection, settings.rows(), 1, fill(connection));
            compare(workload.title(), builds, false, reads);
            compare(workload.title(), builds, true, reads);
        }
        compare(
                Workload.INSERT.title(),
                builds,
                true,
                connection -> Workload.INSERT.operation(connection, settings.rows(), 1, fill(connection)));
        compare(
                "rows in batches of " + BATCH,
                builds,
                true,
                connection -> new Inserts(connection, fill(connection), 1));
        compare(
                "rows in statements of " + BATCH,
                builds,
                true,
                connection -> new Inserts(connection, fill(connection), BATCH));
        Work reports = connection -> new Reports(ReportQueries.loaded(connection, settings.rows()));
        compare("reports", builds, false, reports);
        compare("reports", builds, true, reports);
    }

    private static Build load(String name, String classPath) throws ReflectiveOperationException, IOException {
        return new Build(name, driver(classPath));
    }

    /** The driver of a build, in a class loader of its own. */
    private static Driver driver(String classPath) throws ReflectiveOperationException, IOException {
        List<URL> entries = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            entries.add(Path.of(entry).toUri().toURL());
        }
        ClassLoader loader = new URLClassLoader(entries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        return loader.loadClass("io.partita.jdbc.PartitaDriver")
                .asSubclass(Driver.class)
                .getConstructor()
                .newInstance();
    }

    private void compare(String title, List<Build> builds, boolean onDisk, Work work) throws Exception {
        List<Connection> connections = new ArrayList<>();
        try {
            List<Workload.Operation> operations = new ArrayList<>();
            for (Build build : builds) {
                String store = onDisk ? "file:" + Files.createTempDirectory(directory, "release") : "mem:";
                // Without this edition, 0.6.0 would do other work than this build.
                Connection connection = build.driver()
                        .connect("jdbc:partita:" + store + "?scanPolicy=allow&edition=3", new Properties());
                connections.add(connection);
                operations.add(work.on(connection));
            }
            List<Series> all =
                    builds.stream().map(build -> new Series(build.name())).toList();
            for (Workload.Operation operation : operations) {
                Round.run(List.of(operation), settings.warmUp().multipliedBy(5));
            }
            for (int turn = 0; turn < settings.rounds() * TURNS_A_ROUND * builds.size(); turn++) {
                int build = turn % builds.size();
                all.get(build)
                        .add(Round.run(
                                List.of(operations.get(build)), settings.round().dividedBy(2)));
            }
            report.table(title + (onDisk ? ", on disk" : ", in memory"), true, all);
            all.stream()
                    .skip(1)
                    .forEach(each -> report.line(
                            "  %s / release = %.2f",
                            each.name(), each.perSecond() / all.get(0).perSecond()));
        } finally {
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }

    /** Fills the table, and returns the number of its next row. */
    private AtomicLong fill(Connection connection) throws SQLException {
        AtomicLong next = new AtomicLong();
        try (Statement create = connection.createStatement()) {
            create.execute(Rows.DEFINITION);
        }
        try (Inserts inserts = new Inserts(connection, next, 1)) {
            while (next.get() < settings.rows()) {
                inserts.run();
            }
        }
        return next;
    }

    /** Runs each of the reports once. */
    private record Reports(Connection connection) implements Workload.Operation {
        @Override
        public long run() throws SQLException {
            for (Map.Entry<String, String> query : ReportQueries.QUERIES) {
                QueryComparison.read(connection, query.getValue());
            }
            return ReportQueries.QUERIES.size();
        }

        @Override
        public void close() {}
    }

    /** Inserts {@link #BATCH} rows with one call. */
    private static final class Inserts implements Workload.Operation {
        private final PreparedStatement insert;
        private final AtomicLong next;
        private final int rowsAStatement;

        Inserts(Connection connection, AtomicLong next, int rowsAStatement) throws SQLException {
            this.insert = connection.prepareStatement("INSERT INTO benchmark VALUES "
                    + String.join(", ", Collections.nCopies(rowsAStatement, "(?, ?, ?)")));
            this.next = next;
            this.rowsAStatement = rowsAStatement;
        }

        @Override
        public long run() throws SQLException {
            for (int i = 0; i < BATCH; i++) {
                Rows.bind(insert, 3 * (i % rowsAStatement), next.getAndIncrement());
                if ((i + 1) % rowsAStatement == 0) {
                    insert.addBatch();
                }
            }
            return Arrays.stream(insert.executeBatch()).sum();
        }

        @Override
        public void close() throws SQLException {
            insert.close();
        }
    }
}
