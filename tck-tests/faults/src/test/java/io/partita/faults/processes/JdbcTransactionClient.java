package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.faults.history.ListHistory;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Runs one transaction after the other through the driver: appends to lists, reads, write skews, and transfers between
 * accounts whose balances add up to 0.
 */
final class JdbcTransactionClient {
    static final int ITEMS = 12;

    private static final int FILLER = 450;

    private final Connection connection;
    private final ListHistory history;
    private final Random random;
    private final long seed;

    JdbcTransactionClient(Connection connection, ListHistory history, long seed) {
        this.seed = seed;

        this.connection = connection;
        this.history = history;
        this.random = new Random(seed);
    }

    /** @throws SQLException if the connection cannot be used any more */
    void step() throws SQLException {
        switch (random.nextInt(12)) {
            case 0, 1 -> transact(0, 2 + random.nextInt(2));
            case 2 -> transact(0, 1);
            case 3 -> transact(1, 0);
            case 4 -> transact(3, 0);
            case 5 -> transact(2, 1);
            case 6 -> transfer();
            case 7, 8 -> readRange(random.nextInt(2));
            case 9 -> lockAndAppend();
            case 10 -> appendMany();
            default -> audit();
        }
    }

    private List<String> items(int count) {
        return random.ints(0, ITEMS)
                .distinct()
                .limit(count)
                .mapToObj(String::valueOf)
                .toList();
    }

    /** Reads some lists, and appends to some. A single statement runs without a transaction. */
    private void transact(int readCount, int appendCount) throws SQLException {
        Map<String, List<Integer>> reads = new HashMap<>();
        Map<String, Integer> appends = newElements(appendCount);
        long called = history.call();
        Request.Outcome outcome = attempt(readCount + appendCount > 1, readCount > 0, () -> {
            for (String list : items(readCount)) {
                reads.put(list, read(list));
            }
            append(appends);
        });
        note(outcome, called, reads, appends);
    }

    private void note(
            Request.Outcome outcome, long called, Map<String, List<Integer>> reads, Map<String, Integer> appends) {
        if (outcome == Request.Outcome.DONE) {
            history.answered(called, reads, appends);
        } else if (outcome == Request.Outcome.UNKNOWN) {
            history.unknown(called, reads, appends);
        }
    }

    /** Reads all lists with one statement, in the table or in its index. To add an element after that takes a SERIALIZABLE transaction. */
    private void readRange(int appendCount) throws SQLException {
        String source = random.nextInt(4) == 0
                ? "/*+ CONSISTENT SCAN(allow) */ id, l FROM lists WHERE kind || '' = 'list'"
                : "id, l FROM \"lists\".\"by_kind\" WHERE kind = 'list'";
        Map<String, List<Integer>> reads = new HashMap<>();
        Map<String, Integer> appends = newElements(appendCount);
        long called = history.call();
        Request.Outcome outcome = attempt(appendCount > 0, true, () -> {
            try (Statement statement = connection.createStatement()) {
                statement.setFetchSize(ITEMS / 2);
                for (ResultSet rows = statement.executeQuery("SELECT " + source); rows.next(); ) {
                    reads.put(rows.getString(1), numbers(rows.getObject(2, List.class)));
                }
            }
            assertThat(reads).hasSize(ITEMS);
            append(appends);
        });
        note(outcome, called, reads, appends);
    }

    /** The element depends on the locked list, although the transaction is READ COMMITTED. */
    private void lockAndAppend() throws SQLException {
        String list = items(1).get(0);
        Map<String, List<Integer>> reads = new HashMap<>();
        Map<String, Integer> appends = newElements(1);
        long called = history.call();
        Request.Outcome outcome = attempt(true, false, () -> {
            reads.put(
                    list,
                    numbers(value("SELECT l FROM lists WHERE id = '" + list + "' FOR UPDATE NOWAIT", List.class)));
            append(appends);
        });
        note(outcome, called, reads, appends);
    }

    /** So many other items make the share of each replica set several pieces. */
    private void appendMany() throws SQLException {
        if (random.nextInt(4) > 0) {
            return;
        }
        Map<String, Integer> appends = newElements(2);
        long called = history.call();
        String client = Long.toString(seed);
        Request.Outcome outcome = attempt(true, false, () -> {
            try (PreparedStatement upsert = connection.prepareStatement("UPSERT INTO filler VALUE {'id': ?}")) {
                for (int i = 0; i < FILLER; i++) {
                    upsert.setString(1, client + "-" + i);
                    upsert.addBatch();
                }
                upsert.executeBatch();
            }
            append(appends);
        });
        note(outcome, called, Map.of(), appends);
    }

    private Map<String, Integer> newElements(int count) {
        Map<String, Integer> appends = new HashMap<>();
        items(count).forEach(list -> appends.put(list, history.newElement()));
        return appends;
    }

    private void append(Map<String, Integer> appends) throws SQLException {
        for (Map.Entry<String, Integer> append : appends.entrySet()) {
            update("UPDATE lists SET l = list_append(l, [?]) WHERE id = ?", append.getValue(), append.getKey());
        }
    }

    private void transfer() throws SQLException {
        List<String> accounts = items(2);
        int amount = 1 + random.nextInt(100);
        attempt(true, false, () -> {
            update("UPDATE accounts SET n = n + ? WHERE id = ?", -amount, accounts.get(0));
            update("UPDATE accounts SET n = n + ? WHERE id = ?", amount, accounts.get(1));
        });
    }

    /** Checks the sum of all balances; false if they could not be read. */
    boolean audit() throws SQLException {
        String sql = "SELECT SUM(n) FROM accounts WHERE id IN ('" + String.join("', '", items(ITEMS)) + "')";
        AtomicLong sum = new AtomicLong();
        if (attempt(true, true, () -> sum.set(value(sql, Long.class))) != Request.Outcome.DONE) {
            return false;
        }
        assertThat(sum).as("the sum of all balances").hasValue(0);
        return true;
    }

    /** All lists at one moment, or null if they could not be read, as when one is locked. */
    @Nullable
    Map<String, List<Integer>> readAll() throws SQLException {
        Map<String, List<Integer>> lists = new TreeMap<>();
        Request.Outcome outcome = attempt(true, true, () -> {
            for (String list : items(ITEMS)) {
                lists.put(list, read(list));
            }
        });
        return outcome == Request.Outcome.DONE ? lists : null;
    }

    private interface Statements {
        void execute() throws SQLException;
    }

    private Request.Outcome attempt(boolean together, boolean serializable, Statements statements) throws SQLException {
        connection.setAutoCommit(!together);
        connection.setTransactionIsolation(
                serializable ? Connection.TRANSACTION_SERIALIZABLE : Connection.TRANSACTION_READ_COMMITTED);
        try {
            statements.execute();
            if (together) {
                connection.commit();
            }
            return Request.Outcome.DONE;
        } catch (SQLException e) {
            if (!(e instanceof SQLTransientException)
                    && !e.getSQLState().startsWith("08")
                    && !e.getSQLState().equals("55P03")) {
                throw e;
            } else if (together) {
                connection.rollback();
            }
            return Client.outcome(e);
        }
    }

    private void update(String sql, int number, String id) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setInt(1, number);
            statement.setString(2, id);
            assertThat(statement.executeUpdate()).isEqualTo(1);
        }
    }

    private List<Integer> read(String list) throws SQLException {
        return numbers(value("SELECT l FROM lists WHERE id = '" + list + "'", List.class));
    }

    private static List<Integer> numbers(List<?> elements) {
        return elements.stream().map(element -> ((Number) element).intValue()).toList();
    }

    private <T> T value(String sql, Class<T> type) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            assertThat(rows.next()).isTrue();
            return rows.getObject(1, type);
        }
    }
}
