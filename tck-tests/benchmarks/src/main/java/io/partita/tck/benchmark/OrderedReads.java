package io.partita.tck.benchmark;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** What applications ask of the order of a key or an index, embedded. The databases take turns, and every cell is read. */
final class OrderedReads {
    private static final LocalDateTime FIRST_DAY = LocalDateTime.of(2025, 1, 1, 0, 0);
    private static final int MINUTES_APART = 5;
    private static final int ORDERS_A_DAY = 24 * 60 / MINUTES_APART;
    private static final int PAGE = 20;
    private static final int BATCH = 500;

    /** The JIT compiler needs seconds for the first query, in Partita and in H2. */
    private static final int WARM_UPS = 8;

    private final Settings settings;
    private final Report report;
    private final List<Contender> contenders;

    private enum Query {
        NEWEST("the newest twenty", "ORDER BY created_at DESC LIMIT 20", PAGE),
        NEXT_PAGE("the next page by id", "WHERE id > ? ORDER BY id LIMIT 20", PAGE),
        DAY("one day", "WHERE created_at >= ? AND created_at < ?", ORDERS_A_DAY);

        private final String title;
        private final String clauses;
        private final int rows;

        Query(String title, String clauses, int rows) {
            this.title = title;
            this.clauses = clauses;
            this.rows = rows;
        }
    }

    OrderedReads(Settings settings, Report report, List<Contender> contenders) {
        this.settings = settings;
        this.report = report;
        // SQLite reads alike, however it syncs.
        this.contenders = contenders.stream()
                .filter(each -> !each.name().equals(Contender.SQLITE_NORMAL))
                .toList();
    }

    void run() throws Exception {
        List<Connection> connections = new ArrayList<>();
        try {
            for (Contender contender : contenders) {
                Connection connection = contender.connect();
                connections.add(connection);
                load(connection);
            }
            for (Query query : Query.values()) {
                report.table(query.title + ", of " + settings.rows() + " orders", true, measure(query, connections));
            }
        } finally {
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }

    private void load(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(
                    "CREATE TABLE orders (id INTEGER PRIMARY KEY, customer INTEGER, created_at TIMESTAMP NOT NULL, note VARCHAR(200))");
            statement.execute("CREATE INDEX by_time ON orders (created_at DESC)");
        }
        connection.setAutoCommit(false);
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO orders VALUES (?, ?, ?, ?)")) {
            for (int id = 0; id < settings.rows(); id++) {
                insert.setInt(1, id);
                insert.setInt(2, id % 1_000);
                insert.setTimestamp(3, time(id));
                insert.setString(4, Rows.payload(id));
                insert.addBatch();
                if (id % BATCH == BATCH - 1 || id == settings.rows() - 1) {
                    insert.executeBatch();
                    connection.commit();
                }
            }
        }
        connection.setAutoCommit(true);
    }

    private static Timestamp time(int id) {
        return Timestamp.valueOf(FIRST_DAY.plusMinutes((long) id * MINUTES_APART));
    }

    private List<Series> measure(Query query, List<Connection> connections) throws Exception {
        List<Series> all =
                contenders.stream().map(each -> new Series(each.name())).toList();
        for (int round = -WARM_UPS; round < 3 * settings.rounds(); round++) {
            for (int i = 0; i < all.size(); i++) {
                try (Read read = new Read(query, connections.get(i), round)) {
                    Round.Outcome outcome = Round.run(List.of(read), round < 0 ? settings.warmUp() : settings.round());
                    if (round >= 0) {
                        all.get(i).add(outcome);
                    }
                }
            }
        }
        return all;
    }

    private final class Read implements Workload.Operation {
        private final Query query;
        private final PreparedStatement statement;
        private final SplittableRandom random;

        Read(Query query, Connection connection, long seed) throws SQLException {
            this.query = query;
            this.statement =
                    connection.prepareStatement("SELECT id, customer, created_at, note FROM orders " + query.clauses);
            this.random = new SplittableRandom(seed);
        }

        @Override
        public long run() throws SQLException {
            if (query == Query.NEXT_PAGE) {
                statement.setInt(1, random.nextInt(settings.rows() - PAGE));
            } else if (query == Query.DAY) {
                int first = random.nextInt(settings.rows() / ORDERS_A_DAY) * ORDERS_A_DAY;
                statement.setTimestamp(1, time(first));
                statement.setTimestamp(2, time(first + ORDERS_A_DAY));
            }
            int found = 0;
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    boolean isWhole = rows.getInt(1) >= rows.getInt(2)
                            && rows.getTimestamp(3) != null
                            && rows.getString(4).length() == Settings.PAYLOAD_BYTES;
                    found += isWhole ? 1 : 0;
                }
            }
            if (found != query.rows) {
                throw new IllegalStateException(query.title + ": " + query.rows + " rows expected, " + found + " came");
            }
            return 1;
        }

        @Override
        public void close() throws SQLException {
            statement.close();
        }
    }
}
