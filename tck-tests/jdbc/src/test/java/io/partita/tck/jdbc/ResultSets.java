package io.partita.tck.jdbc;

import io.partita.jdbc.PartitaResultSet;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.List;
import javax.sql.rowset.CachedRowSet;
import javax.sql.rowset.RowSetProvider;

/** Chapter 15, result sets: moving and reading. */
final class ResultSets extends Section {
    private static final String ALL = "SELECT id, name FROM people ORDER BY id";

    private Statement scrolling() throws SQLException {
        return connection.createStatement(ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_READ_ONLY);
    }

    /** Asserts the answer of a move among five rows, and the position after it: 0 is before them, 6 after. */
    private void arrives(ResultSet rows, boolean answer, int position) throws SQLException {
        int row = position % 6;
        equal(
                List.of(
                        answer,
                        rows.getRow(),
                        answer ? rows.getInt(1) : 0,
                        rows.isBeforeFirst(),
                        rows.isFirst(),
                        rows.isLast(),
                        rows.isAfterLast()),
                List.of(row > 0, row, row, position == 0, position == 1, position == 5, position == 6));
    }

    @Check
    void kinds() throws Exception {
        for (int type : List.of(ResultSet.TYPE_FORWARD_ONLY, ResultSet.TYPE_SCROLL_INSENSITIVE)) {
            for (int concurrency : List.of(ResultSet.CONCUR_READ_ONLY, ResultSet.CONCUR_UPDATABLE)) {
                yes(connection.getMetaData().supportsResultSetConcurrency(type, concurrency));
                ResultSet rows =
                        connection.prepareStatement(ALL, type, concurrency).executeQuery();
                equal(List.of(rows.getType(), rows.getConcurrency()), List.of(type, concurrency));
            }
        }
        equal(connection.getWarnings(), null);
        no(connection.getMetaData().supportsResultSetType(ResultSet.TYPE_SCROLL_SENSITIVE));
    }

    @Check
    void forwardOnly() throws Exception {
        ResultSet rows = statement.executeQuery(ALL + " LIMIT 1");
        yes(rows.isBeforeFirst());
        refused("24000", () -> rows.getInt(1));
        yes(rows.next());
        yes(rows.isFirst());
        refused("HYC00", () -> rows.absolute(1));
        refused("HYC00", () -> rows.beforeFirst());
        refused("22023", () -> rows.setFetchDirection(ResultSet.FETCH_REVERSE));
        no(rows.next());
        yes(rows.isAfterLast());
        equal(rows.getRow(), 0);
        refused("24000", () -> rows.getInt(1));
    }

    @Check
    void moves() throws Exception {
        ResultSet rows = scrolling().executeQuery(ALL);
        arrives(rows, rows.previous(), 0);
        arrives(rows, rows.next(), 1);
        arrives(rows, rows.last(), 5);
        arrives(rows, rows.next(), 6);
        arrives(rows, rows.next(), 6);
        arrives(rows, rows.previous(), 5);
        arrives(rows, rows.first(), 1);
        arrives(rows, rows.previous(), 0);
        arrives(rows, rows.relative(3), 3);
        arrives(rows, rows.relative(0), 3);
        arrives(rows, rows.relative(-2), 1);
        arrives(rows, rows.relative(9), 6);
        arrives(rows, rows.relative(0), 6);
        arrives(rows, rows.relative(-2), 4);
        arrives(rows, rows.relative(Integer.MIN_VALUE), 0);
        arrives(rows, rows.absolute(2), 2);
        arrives(rows, rows.relative(Integer.MAX_VALUE), 6);
        arrives(rows, rows.absolute(0), 0);
        arrives(rows, rows.absolute(-1), 5);
        arrives(rows, rows.absolute(-5), 1);
        arrives(rows, rows.absolute(-6), 0);
        arrives(rows, rows.absolute(6), 6);
        arrives(rows, rows.absolute(Integer.MIN_VALUE), 0);
        rows.afterLast();
        arrives(rows, rows.previous(), 5);
        rows.beforeFirst();
        arrives(rows, rows.next(), 1);
        rows.setFetchDirection(ResultSet.FETCH_REVERSE);
        equal(rows.getFetchDirection(), ResultSet.FETCH_REVERSE);
    }

    @Check
    void withoutRows() throws Exception {
        ResultSet rows = scrolling().executeQuery("SELECT id FROM things");
        no(rows.isBeforeFirst());
        no(rows.first());
        no(rows.last());
        rows.afterLast();
        no(rows.isAfterLast());
        no(rows.previous());
        refused("24000", () -> rows.getInt(1));
    }

    @Check
    void insensitiveToLaterWrites() throws Exception {
        Statement paged = scrolling();
        paged.setFetchSize(1);
        paged.setMaxRows(4);
        update("INSERT INTO things (id) SELECT id FROM people");
        ResultSet rows = paged.executeQuery("SELECT id, absent FROM things");
        update("DELETE FROM things");
        yes(rows.last());
        equal(rows.getRow(), 4);
        equal(rows.getObject(2), null);
        yes(rows.unwrap(PartitaResultSet.class).wasMissing());
    }

    @Check
    void beyondTheBuffer() throws Exception {
        connection = connect("&maxIntermediateBytes=1048576");
        ResultSet rows =
                scrolling().executeQuery("SELECT a.id, REPEAT(b.name, 10000) FROM people a, people b ORDER BY a.id");
        yes(rows.absolute(3));
        yes(rows.first());
        yes(rows.last());
        equal(rows.getRow(), 25);
        yes(rows.relative(-5));
        equal(rows.getInt(1), 4);
        yes(refused("54P03", rows::first).getMessage().contains("maxIntermediateBytes"));
        equal(rows.getRow(), 20);
    }

    @Check
    void labelsAndNulls() throws Exception {
        ResultSet row = first("SELECT id AS n, name AS n, pay FROM people WHERE id = 5");
        equal(row.findColumn("N"), 1);
        refused("42703", () -> row.findColumn("id"));
        refused("07009", () -> row.getInt(0));
        refused("07009", () -> row.getInt(4));
        equal(row.getString("pay"), null);
        equal(row.getBigDecimal("pay"), null);
        equal(row.getBytes("pay"), null);
        equal(row.getDate("pay"), null);
        equal(row.getTime("pay"), null);
        equal(row.getTimestamp("pay"), null);
        equal(row.getObject("pay"), null);
        equal(row.getArray("pay"), null);
        equal(row.getBlob("pay"), null);
        equal(row.getClob("pay"), null);
        equal(row.getBinaryStream("pay"), null);
        equal(row.getCharacterStream("pay"), null);
        equal(row.getURL("pay"), null);
        equal(row.getObject("pay", Integer.class), null);
        equal(row.getInt("pay"), 0);
        equal(row.getDouble("pay"), 0.0);
        no(row.getBoolean("pay"));
        yes(row.wasNull());
        equal(row.getInt("n"), 5);
        no(row.wasNull());
    }

    @Check
    void metadata() throws Exception {
        ResultSetMetaData columns =
                first("SELECT pay AS salary, name, id + 1 FROM people").getMetaData();
        equal(columns.getColumnCount(), 3);
        equal(columns.getColumnLabel(1), "salary");
        equal(columns.getColumnName(1), "pay");
        equal(columns.getTableName(1), "people");
        equal(columns.getSchemaName(1), "public");
        equal(columns.getColumnType(1), Types.DECIMAL);
        equal(columns.getColumnClassName(1), "java.math.BigDecimal");
        equal(columns.getPrecision(1), 10);
        equal(columns.getScale(1), 2);
        yes(columns.isSigned(1));
        yes(columns.isWritable(1));
        equal(columns.getColumnDisplaySize(2), 20);
        yes(columns.isCaseSensitive(2));
        equal(columns.getTableName(3), "");
        yes(columns.isReadOnly(3));
        refused("07009", () -> columns.getColumnType(4));
    }

    @Check
    void fillsARowSet() throws Exception {
        try (CachedRowSet copy = RowSetProvider.newFactory().createCachedRowSet()) {
            copy.populate(statement.executeQuery(ALL + " LIMIT 2"));
            connection.close();
            equal(text(copy), "1 Ada; 2 Bo");
        }
    }
}
