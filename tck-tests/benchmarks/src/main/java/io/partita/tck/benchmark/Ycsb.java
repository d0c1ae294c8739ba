package io.partita.tck.benchmark;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The core workloads A, B, C and E of YCSB: records of ten fields of 100 bytes, and scattered keys of a Zipf distribution.
 * Keys are in order only within a partition key. So in all databases a thousand records share a bucket, and a range of
 * workload E ends with its bucket.
 */
final class Ycsb implements ServerComparison.Section {
    private static final int FIELDS = 10;
    private static final int FIELD_BYTES = 100;
    private static final int BUCKET = 1_000;
    private static final int LONGEST_RANGE = 100;

    /** A prime, whose multiples spread the popular ranks over the table. */
    private static final long SCATTER = 2_147_483_647L;

    private static final String INSERT = "INSERT INTO usertable VALUES (?, ?" + ", ?".repeat(FIELDS) + ")";

    private final int rows;
    private final Zipf ranks;
    private final AtomicInteger fresh;

    Ycsb(int rows) {
        this.rows = rows;
        this.ranks = new Zipf(rows);
        this.fresh = new AtomicInteger(rows);
    }

    @Override
    public void run(ServerComparison servers) throws Exception {
        String fields = IntStream.range(0, FIELDS)
                .mapToObj(field -> "field" + field + " VARCHAR(100), ")
                .collect(Collectors.joining());
        servers.load(
                "CREATE TABLE usertable (bucket INT, id INT, " + fields + "PRIMARY KEY (bucket, id))",
                INSERT,
                Ycsb::bindRecord);
        servers.compare(
                "YCSB A: 50 % reads, 50 % updates", (connection, seed) -> new Client(connection, seed, 50, false));
        servers.compare(
                "YCSB B: 95 % reads, 5 % updates", (connection, seed) -> new Client(connection, seed, 95, false));
        servers.compare("YCSB C: only reads", (connection, seed) -> new Client(connection, seed, 100, false));
        servers.compare(
                "YCSB E: 95 % ranges, 5 % inserts", (connection, seed) -> new Client(connection, seed, 95, true));
    }

    private static void bindRecord(PreparedStatement insert, int id) throws SQLException {
        bindKey(insert, 1, id);
        for (int field = 0; field < FIELDS; field++) {
            insert.setString(3 + field, value(id + field));
        }
    }

    private static void bindKey(PreparedStatement statement, int first, int id) throws SQLException {
        statement.setInt(first, id / BUCKET);
        statement.setInt(first + 1, id);
    }

    private static String value(int number) {
        return Rows.payload(number).substring(0, FIELD_BYTES);
    }

    private final class Client implements Workload.Operation {
        private final SplittableRandom random;
        private final int readPercent;
        private final boolean readsRanges;
        private final PreparedStatement select;
        private final PreparedStatement insert;
        private final List<PreparedStatement> updates = new ArrayList<>();

        Client(Connection connection, long seed, int readPercent, boolean readsRanges) throws SQLException {
            this.random = new SplittableRandom(seed);
            this.readPercent = readPercent;
            this.readsRanges = readsRanges;
            this.select = connection.prepareStatement("SELECT * FROM usertable WHERE bucket = ? AND "
                    + (readsRanges ? "id >= ? ORDER BY id LIMIT ?" : "id = ?"));
            this.insert = connection.prepareStatement(INSERT);
            for (int field = 0; field < FIELDS; field++) {
                updates.add(connection.prepareStatement(
                        "UPDATE usertable SET field" + field + " = ? WHERE bucket = ? AND id = ?"));
            }
        }

        @Override
        public long run() throws SQLException {
            int id = (int) (ranks.next(random) * SCATTER % rows);
            boolean isDone = random.nextInt(100) < readPercent ? read(id) : write(id);
            if (!isDone) {
                throw new IllegalStateException("the record " + id + " is missing, or not whole");
            }
            return 1;
        }

        private boolean read(int id) throws SQLException {
            bindKey(select, 1, id);
            if (readsRanges) {
                select.setInt(3, 1 + random.nextInt(LONGEST_RANGE));
            }
            int bytes = 0;
            try (ResultSet records = select.executeQuery()) {
                while (records.next()) {
                    for (int field = 0; field < FIELDS; field++) {
                        bytes += records.getString(3 + field).length();
                    }
                }
            }
            return bytes > 0 && bytes % (FIELDS * FIELD_BYTES) == 0;
        }

        private boolean write(int id) throws SQLException {
            if (readsRanges) {
                bindRecord(insert, fresh.getAndIncrement());
                return insert.executeUpdate() == 1;
            }
            PreparedStatement update = updates.get(random.nextInt(FIELDS));
            update.setString(1, value(random.nextInt(rows)));
            bindKey(update, 2, id);
            return update.executeUpdate() == 1;
        }

        @Override
        public void close() {
            // The statements end with their connection.
        }
    }
}
