package io.partita.tck.benchmark;

import io.partita.tck.fixtures.PostgreSqlServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What constraints cost: durable inserts beside PostgreSQL, and constraints that are added to a large table. */
final class Constraints {
    private static final int CONNECTIONS = 16;
    private static final int PARENTS = 1000;
    private static final int BATCH = 1000;

    private final Settings settings;
    private final Report report;
    private final Path directory;

    private interface Database {
        Connection connect() throws SQLException;
    }

    Constraints(Settings settings, Report report, Path directory) {
        this.settings = settings;
        this.report = report;
        this.directory = directory;
    }

    void run() throws Exception {
        report.heading("durable inserts with one unique column and one foreign key, " + CONNECTIONS + " connections");
        try (PostgreSqlServer server = PostgreSqlServer.startDurable();
                Inserts ours = new Inserts(embedded());
                Inserts theirs = new Inserts(() -> server.connect(""))) {
            // The first three rounds are the warm-up.
            for (int round = -3; round < settings.rounds(); round++) {
                ours.round(round >= 0);
                theirs.round(round >= 0);
            }
            report.line(
                    "  Partita %,.0f a second; PostgreSQL %,.0f; ratio %.2f",
                    ours.rate(), theirs.rate(), ours.rate() / theirs.rate());
        }
        addToRows();
    }

    private Database embedded() throws IOException {
        String url = "jdbc:partita:file:" + Files.createTempDirectory(directory, "constraints");
        return () -> DriverManager.getConnection(url);
    }

    private static void createOwners(Statement statement) throws SQLException {
        statement.execute("CREATE TABLE owners (id INT PRIMARY KEY)");
        statement.execute(IntStream.range(0, PARENTS)
                .mapToObj(id -> "(" + id + ")")
                .collect(Collectors.joining(", ", "INSERT INTO owners VALUES ", "")));
    }

    private static PreparedStatement bound(PreparedStatement insert, long id) throws SQLException {
        insert.setLong(1, id);
        insert.setString(2, Long.toHexString(id * 0x9E3779B97F4A7C15L));
        insert.setInt(3, (int) (id * 31 % PARENTS));
        return insert;
    }

    private final class Inserts implements AutoCloseable {
        private final List<Connection> connections = new ArrayList<>();
        private final List<Workload.Operation> operations = new ArrayList<>();
        private final List<Double> rates = new ArrayList<>();

        Inserts(Database database) throws SQLException {
            for (int i = 0; i < CONNECTIONS; i++) {
                connections.add(database.connect());
            }
            try (Statement statement = connections.get(0).createStatement()) {
                createOwners(statement);
                statement.execute(
                        "CREATE TABLE pets (id BIGINT PRIMARY KEY, chip VARCHAR(20) UNIQUE, owner INT REFERENCES owners)");
            }
            AtomicLong ids = new AtomicLong();
            for (Connection connection : connections) {
                PreparedStatement insert = connection.prepareStatement("INSERT INTO pets VALUES (?, ?, ?)");
                operations.add(new Workload.Operation() {
                    @Override
                    public long run() throws SQLException {
                        return bound(insert, ids.incrementAndGet()).executeUpdate();
                    }

                    @Override
                    public void close() throws SQLException {
                        insert.close();
                    }
                });
            }
        }

        void round(boolean counts) throws Exception {
            double rate = Round.run(operations, settings.round()).perSecond();
            if (counts) {
                rates.add(rate);
            }
        }

        double rate() {
            return Series.median(rates);
        }

        @Override
        public void close() throws SQLException {
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }

    private void addToRows() throws IOException, SQLException {
        report.heading(String.format(
                Locale.ROOT,
                "constraints added to %,d rows on disk, with %,d MB of heap",
                settings.rows(),
                Runtime.getRuntime().maxMemory() >> 20));
        try (Connection connection = embedded().connect();
                Statement statement = connection.createStatement()) {
            createOwners(statement);
            statement.execute("CREATE TABLE pets (id BIGINT PRIMARY KEY, chip VARCHAR(20), owner INT)");
            try (PreparedStatement insert = connection.prepareStatement("INSERT INTO pets VALUES (?, ?, ?)")) {
                for (int id = 1; id <= settings.rows(); id++) {
                    bound(insert, id).addBatch();
                    if (id % BATCH == 0 || id == settings.rows()) {
                        insert.executeBatch();
                    }
                }
            }
            for (String constraint :
                    List.of("CHECK (owner >= 0)", "UNIQUE (chip)", "FOREIGN KEY (owner) REFERENCES owners")) {
                long start = System.nanoTime();
                statement.execute("ALTER TABLE pets ADD " + constraint);
                report.line("  %s: %.1f s", constraint, (System.nanoTime() - start) / 1e9);
            }
        }
    }
}
