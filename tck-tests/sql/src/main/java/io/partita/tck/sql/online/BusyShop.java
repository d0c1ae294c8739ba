package io.partita.tck.sql.online;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.locks.LockSupport;

/** Readers and writers of a table of orders, none of which repeats a statement or a transaction. */
public final class BusyShop implements AutoCloseable {

    /** The changes that hold up no other statement for long, in an order in which they can run. */
    public static final List<String> CHANGES = """
            ALTER TABLE orders ADD COLUMN paid BOOLEAN NOT NULL DEFAULT false
            ALTER TABLE orders DROP COLUMN note
            ALTER TABLE orders RENAME COLUMN town TO city
            ALTER TABLE orders ALTER COLUMN n TYPE BIGINT
            ALTER TABLE orders ADD CONSTRAINT of_buyer FOREIGN KEY (buyer) REFERENCES buyers NOT VALID
            ALTER TABLE orders VALIDATE CONSTRAINT of_buyer
            CREATE UNIQUE INDEX CONCURRENTLY by_code ON orders (code)
            CREATE INDEX CONCURRENTLY by_lower ON orders (LOWER(code))
            """.lines().toList();

    private static final int BUYERS = 100;
    private static final int LOADED_AT_ONCE = 5_000;

    private final Callable<Connection> connections;
    private final int rows;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> clients = new ArrayList<>();
    private final LongAccumulator longestRead = new LongAccumulator(Math::max, 0);
    private final LongAccumulator longestWrite = new LongAccumulator(Math::max, 0);
    private final AtomicInteger increments = new AtomicInteger();
    private final AtomicInteger lastId;
    private volatile boolean isStopped;

    /** The longest times that a read and a write have taken. */
    public record Waits(Duration read, Duration write) {}

    private interface Turn {
        void take(Statement statement, Random random) throws SQLException;
    }

    /** Creates and fills the tables. */
    public BusyShop(Callable<Connection> connections, int rows) throws Exception {
        this.connections = connections;
        this.rows = rows;
        this.lastId = new AtomicInteger(rows);
        try (Connection connection = connections.call();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE buyers (id INT PRIMARY KEY)");
            statement.execute("INSERT INTO buyers SELECT g FROM GENERATE_SERIES(0, " + (BUYERS - 1) + ") g");
            statement.execute(
                    "CREATE TABLE orders (id INT PRIMARY KEY, buyer INT, n INT, code TEXT, town TEXT, note TEXT)");
            statement.execute("CREATE INDEX by_town ON orders (town)");
            for (int first = 1; first <= rows; first += LOADED_AT_ONCE) {
                statement.execute("INSERT INTO orders SELECT g, MOD(g, " + BUYERS
                        + "), 0, CONCAT('C', g), CONCAT('town', MOD(g, 500)), 'note' FROM GENERATE_SERIES(" + first
                        + ", " + Math.min(rows, first + LOADED_AT_ONCE - 1) + ") g");
            }
        }
    }

    /** Starts the clients, and returns when each has had some turns. Each writer has its own half of the rows. */
    public void start(long seed, int firstTurns) throws Exception {
        start(
                seed,
                firstTurns,
                longestRead,
                (statement, random) ->
                        require(statement, "SELECT COUNT(n) FROM orders WHERE id = " + (1 + random.nextInt(rows)), 1));
        start(seed + 1, firstTurns, longestWrite, (statement, random) -> {
            statement.execute("UPDATE orders SET n = n + 1 WHERE id = " + (1 + 2 * random.nextInt(rows / 2)));
            increments.incrementAndGet();
        });
        start(seed + 2, firstTurns, longestWrite, this::transact);
    }

    private void transact(Statement statement, Random random) throws SQLException {
        int id = 2 + 2 * random.nextInt(rows / 2);
        int next = lastId.incrementAndGet();
        statement.execute("BEGIN");
        require(statement, "SELECT COUNT(n) FROM orders WHERE id = " + id, 1);
        statement.execute("UPDATE orders SET n = n + 1, buyer = " + random.nextInt(BUYERS) + ", code = 'U" + next
                + "' WHERE id = " + id);
        statement.execute("INSERT INTO orders (id, buyer, n, code) VALUES (" + next + ", 1, 0, 'C" + next + "')");
        statement.execute("COMMIT");
        increments.incrementAndGet();
    }

    private void start(long seed, int firstTurns, LongAccumulator longest, Turn turn) throws Exception {
        Random random = new Random(seed);
        Connection connection = connections.call();
        Statement statement = connection.createStatement();
        for (int i = 0; i < firstTurns; i++) {
            turn.take(statement, random);
        }
        clients.add(threads.submit(() -> {
            try (connection) {
                while (!isStopped) {
                    long began = System.nanoTime();
                    turn.take(statement, random);
                    longest.accumulate(System.nanoTime() - began);
                    // An application leaves the processors some time.
                    LockSupport.parkNanos(1_000_000);
                }
            }
            return null;
        }));
    }

    /** Returns the waits since the last call, once the writes that were under way have ended. It throws the failure of a client. */
    public Waits takeWaits() throws InterruptedException, ExecutionException {
        for (int seen = lastId.get(); lastId.get() < seen + 3; LockSupport.parkNanos(1_000_000)) {
            for (Future<?> client : clients) {
                if (client.isDone()) {
                    client.get();
                }
            }
        }
        return new Waits(Duration.ofNanos(longestRead.getThenReset()), Duration.ofNanos(longestWrite.getThenReset()));
    }

    /** Stops the clients after all changes, and fails if one has failed, or a write or a value is lost. */
    public void finish() throws Exception {
        isStopped = true;
        for (Future<?> client : clients) {
            client.get();
        }
        try (Connection connection = connections.call();
                Statement statement = connection.createStatement()) {
            require(statement, "SELECT SUM(n) FROM orders", increments.get());
            require(statement, "SELECT COUNT(*) FROM orders WHERE NOT paid", lastId.get());
            require(statement, "SELECT COUNT(*) FROM orders WHERE city = CONCAT('town', MOD(id, 500))", rows);
            require(statement, "SELECT COUNT(paid) FROM orders WHERE city = 'town0'", rows / 500);
        }
    }

    private static void require(Statement statement, String query, long expected) throws SQLException {
        try (ResultSet result = statement.executeQuery(query)) {
            result.next();
            if (result.getLong(1) != expected) {
                throw new IllegalStateException(query + " gives " + result.getLong(1) + " instead of " + expected);
            }
        }
    }

    @Override
    public void close() {
        isStopped = true;
        threads.shutdown();
    }
}
