package io.partita.examples.patterns;

import static io.partita.examples.patterns.CostSheet.execute;

import java.math.BigInteger;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Totals that a stream keeps up to date. A change counts exactly once, however often the consumer reads it. */
public final class StreamAggregate {

    private StreamAggregate() {}

    /** Prints what the design and the naive one cost. */
    public static void main(String[] arguments) throws SQLException {
        System.out.print(run());
    }

    static void create(Connection connection) throws SQLException {
        execute(
                connection,
                "CREATE TABLE sales (id INT PRIMARY KEY, shop TEXT, amount INT, note TEXT)"
                        + " WITH (stream = 'new_and_old')");
        execute(connection, "CREATE TABLE totals (shop TEXT PRIMARY KEY, amount BIGINT)");
        execute(connection, "CREATE TABLE counted (id INT PRIMARY KEY, last_change TEXT)");
    }

    /**
     * Counts changes that are not counted yet, in the transaction of the caller. The totals and the marks of the
     * counted changes commit together or not at all.
     *
     * @return how many changes it has counted, at most {@code limit}
     */
    static int count(Connection connection, int limit) throws SQLException {
        int counted = 0;
        try (Statement statement = connection.createStatement();
                ResultSet change = statement.executeQuery(
                        "SELECT keys.id, sequence, old.shop, old.amount, new.shop, new.amount FROM CHANGES(sales)")) {
            while (counted < limit && change.next()) {
                int id = change.getInt(1);
                String sequence = change.getString(2);
                // Sequence numbers grow for each item, not for the table, so each sale has its own mark.
                List<String> mark = execute(connection, "SELECT last_change FROM counted WHERE id = ?", id);
                if (mark.isEmpty() || new BigInteger(mark.get(0)).compareTo(new BigInteger(sequence)) < 0) {
                    add(connection, change.getString(3), -change.getLong(4));
                    add(connection, change.getString(5), change.getLong(6));
                    execute(connection, "UPSERT INTO counted VALUES (?, ?)", id, sequence);
                    counted++;
                }
            }
        }
        return counted;
    }

    private static void add(Connection connection, @Nullable String shop, long amount) throws SQLException {
        if (shop != null) {
            execute(
                    connection,
                    "INSERT INTO totals VALUES (?, ?) ON CONFLICT (shop) DO UPDATE"
                            + " SET amount = totals.amount + EXCLUDED.amount",
                    shop,
                    amount);
        }
    }

    static CostSheet run() throws SQLException {
        try (Connection connection = DriverManager.getConnection(CostSheet.DATABASE)) {
            create(connection);
            for (int id = 1; id <= 200; id++) {
                execute(connection, "INSERT INTO sales VALUES (?, ?, ?, REPEAT('x', 900))", id, "shop " + id % 4, id);
            }
            connection.setAutoCommit(false);
            count(connection, Integer.MAX_VALUE);
            connection.commit();
            connection.setAutoCommit(true);

            CostSheet sheet = new CostSheet();
            sheet.measure("Naive: sum 200 sales", connection, "SELECT SUM(amount) FROM sales WHERE shop = 'shop 1'");
            sheet.measure("Read the total", connection, "SELECT amount FROM totals WHERE shop = 'shop 1'");
            return sheet;
        }
    }
}
