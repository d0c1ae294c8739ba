package io.partita.tck.sql.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.jdbc.PartitaStatement;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What the shop of the benchmarks does, and pgbench. Each execution has a number, from which its new keys follow. */
enum TypicalWork {
    READ_BY_KEY,
    READ_BY_UNIQUE,
    READ_TEN_CHILDREN,
    JOIN_FOUR_TABLES,
    UPDATE_BY_KEY,
    UPDATE_INDEXED,
    INSERT_PLAIN,
    INSERT_UNIQUE,
    INSERT_CHILD,
    INSERT_TWO_ROWS,
    SELL,
    PGBENCH,
    BATCH_OF_100,
    COPY_OF_100,
    LOCK_500,
    LOCK_AND_UPDATE;

    private static final int ROWS = 100;

    private static final String TABLES = """
            CREATE TABLE buyers (id INT PRIMARY KEY, mail VARCHAR(80) NOT NULL UNIQUE, name VARCHAR(80))
            CREATE TABLE goods (id INT PRIMARY KEY, name VARCHAR(80), stock INT)
            CREATE TABLE sales (id INT PRIMARY KEY, buyer INT NOT NULL REFERENCES buyers (id), placed BIGINT NOT NULL)
            CREATE INDEX by_buyer ON sales (buyer)
            CREATE INDEX by_placed ON sales (placed)
            CREATE TABLE sale_lines (sale INT, line INT, good INT, amount INT, PRIMARY KEY (sale, line))
            CREATE TABLE history (good INT, delta INT)
            INSERT INTO buyers SELECT g, 'buyer' || g, 'Buyer' FROM generate_series(0, 999) AS t(g)
            INSERT INTO goods SELECT g, 'Good', 5555 FROM generate_series(0, 999) AS t(g)
            INSERT INTO sales SELECT g, g % 10, g FROM generate_series(0, 99) AS t(g)
            INSERT INTO sale_lines SELECT g % 500, g, g, 1 FROM generate_series(0, 999) AS t(g)
            """;

    static void createTables(Connection connection) throws SQLException {
        run(connection, TABLES, 0);
    }

    void execute(Connection connection, int number) throws SQLException {
        int key = 100_001 + (List.of(values()).indexOf(this) * 10 + number) * ROWS;
        switch (this) {
            case READ_BY_KEY -> run(connection, "SELECT buyer, placed FROM sales WHERE id = ?", number);
            case READ_BY_UNIQUE -> run(connection, "SELECT id, name FROM buyers WHERE mail = 'buyer?'", number);
            case READ_TEN_CHILDREN -> run(connection, "SELECT id, placed FROM sales WHERE buyer = ?", number);
            case JOIN_FOUR_TABLES -> run(connection, """
                    SELECT s.placed, b.name, l.amount, g.name FROM sales s JOIN buyers b ON b.id = s.buyer \
                    JOIN sale_lines l ON l.sale = s.id JOIN goods g ON g.id = l.good WHERE s.id = ?
                    """, number);
            case UPDATE_BY_KEY -> run(connection, "UPDATE goods SET stock = stock - 1 WHERE id = ?", number);
            case UPDATE_INDEXED -> run(connection, "UPDATE buyers SET name = 'Other' WHERE id = ?", number);
            case INSERT_PLAIN -> run(connection, "INSERT INTO sale_lines VALUES (?, 1, 1, 1)", key);
            case INSERT_UNIQUE -> run(connection, "INSERT INTO buyers VALUES (?, 'buyer?', 'Buyer')", key);
            case INSERT_CHILD -> run(connection, "INSERT INTO sales VALUES (?, 11, ?)", key);
            case INSERT_TWO_ROWS -> run(connection, "INSERT INTO sale_lines VALUES (?, 1, 1, 1), (?, 2, 1, 1)", key);
            case SELL -> run(connection, """
                    BEGIN
                    INSERT INTO sales VALUES (?, 11, ?)
                    UPDATE goods SET stock = stock - 1 WHERE id = 11
                    SELECT stock FROM goods WHERE id = 11
                    INSERT INTO sale_lines VALUES (?, 1, 11, 1)
                    UPDATE goods SET stock = stock - 1 WHERE id = 12
                    SELECT stock FROM goods WHERE id = 12
                    INSERT INTO sale_lines VALUES (?, 2, 12, 1)
                    COMMIT
                    """, key);
            case PGBENCH -> run(connection, """
                    BEGIN
                    UPDATE goods SET stock = stock + 1 WHERE id = 21
                    SELECT stock FROM goods WHERE id = 21
                    UPDATE goods SET stock = stock + 1 WHERE id = 22
                    UPDATE goods SET stock = stock + 1 WHERE id = 23
                    INSERT INTO history VALUES (?, 1)
                    COMMIT
                    """, key);
            case BATCH_OF_100 -> batch(connection, key);
            case COPY_OF_100 -> copy(connection, key);
            case LOCK_500 -> run(connection, "BEGIN\nSELECT id FROM goods WHERE id < 500 FOR UPDATE\nCOMMIT", 0);
            case LOCK_AND_UPDATE ->
                run(
                        connection,
                        "BEGIN\nSELECT stock FROM goods WHERE id = ? FOR UPDATE\nUPDATE goods SET stock = stock - 1 WHERE id = ?\nCOMMIT",
                        number);
        }
    }

    private static void run(Connection connection, String lines, int value) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String text :
                    lines.replace("?", Integer.toString(value)).lines().toList()) {
                if (statement.execute(text)) {
                    assertThat(count(statement.getResultSet())).as(text).isPositive();
                }
            }
        }
    }

    private static int count(ResultSet rows) throws SQLException {
        int count = 0;
        while (rows.next()) {
            count++;
        }
        return count;
    }

    private static void batch(Connection connection, int first) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO sales VALUES (?, ?, ?)")) {
            for (int row = 0; row < ROWS; row++) {
                insert.setInt(1, first + row);
                insert.setInt(2, ROWS + row);
                insert.setInt(3, first + row);
                insert.addBatch();
            }
            assertThat(insert.executeBatch()).containsOnly(1);
        }
    }

    private static void copy(Connection connection, int first) throws SQLException {
        String rows = IntStream.range(0, ROWS)
                .mapToObj(row -> (first + row) + "\t" + (ROWS + row) + "\t" + (first + row) + "\n")
                .collect(Collectors.joining());
        try (Statement statement = connection.createStatement()) {
            assertThat(statement.unwrap(PartitaStatement.class).copyIn("COPY sales FROM STDIN", new StringReader(rows)))
                    .isEqualTo(ROWS);
        }
    }
}
