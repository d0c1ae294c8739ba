package io.partita.tck.benchmark.data;

import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.postgresql.PGConnection;

/** The rows of {@code BulkStatements}. Their codes are distinct, and in no order. */
public final class Orders {
    public static final String COPY = "COPY orders FROM STDIN (FORMAT csv, HEADER)";

    private static final String TABLE =
            "CREATE TABLE orders (id INT PRIMARY KEY, buyer INT, n INT, code TEXT, town TEXT, note TEXT)";
    private static final int BUYERS = 5_000;

    private Orders() {}

    static List<Object> row(int id) {
        // An odd factor maps different ids to different numbers.
        int mixed = id * 0x9E3779B1;
        return List.of(
                id,
                1 + Math.floorMod(mixed, BUYERS),
                id % 100,
                "C" + HexFormat.of().toHexDigits(mixed),
                "Town " + (mixed >>> 24),
                "the note of order number " + id + " left at the front door");
    }

    /** Writes the rows from one id up to another as CSV with a header. */
    public static Path write(Path file, int from, int to) throws IOException {
        try (Writer lines = Files.newBufferedWriter(file)) {
            lines.write("id,buyer,n,code,town,note\n");
            for (int id = from; id < to; id++) {
                lines.write(row(id).stream().map(String::valueOf).collect(Collectors.joining(",", "", "\n")));
            }
        }
        return file;
    }

    /** Creates the buyers and an empty table of orders anew. */
    public static void create(Connection connection) throws SQLException {
        execute(
                connection,
                "DROP TABLE IF EXISTS copied, orders, buyers",
                "CREATE TABLE buyers (id INT PRIMARY KEY)",
                "INSERT INTO buyers SELECT n FROM generate_series(1, " + BUYERS + ") g (n)",
                TABLE);
    }

    public static void copy(Connection connection, Path file) throws SQLException, IOException {
        try (InputStream rows = Files.newInputStream(file)) {
            connection.unwrap(PGConnection.class).getCopyAPI().copyIn(COPY, rows);
        }
    }

    public static void execute(Connection connection, String... statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    public static void requireRows(Connection connection, String table, long rows) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("SELECT count(*) FROM " + table)) {
            if (!count.next() || count.getLong(1) != rows) {
                throw new IllegalStateException(table + " has " + count.getLong(1) + " rows instead of " + rows);
            }
        }
    }
}
