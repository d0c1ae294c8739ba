package io.partita.tck.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;

/**
 * Checks of one part of the specification. Each check has its own instance and connection. It finds five rows in the table
 * {@code people}, and none in {@code things}, which declares only its key.
 */
abstract class Section {
    private final List<Connection> opened = new ArrayList<>();
    private int assertions;
    String url;
    Connection connection;
    Statement statement;

    static void createTables(String url) throws SQLException {
        try (Connection first = DriverManager.getConnection(url);
                Statement create = first.createStatement()) {
            create.execute("""
    CREATE TABLE people (id INTEGER PRIMARY KEY, name VARCHAR(20) NOT NULL, pay DECIMAL(10, 2),
        born DATE, photo BLOB, notes CLOB, GLOBAL INDEX by_name (name PARTITION KEY))""");
            create.execute("CREATE TABLE things (id NUMBER PARTITION KEY)");
        }
    }

    /** Runs a check, and returns the number of its assertions. */
    final int run(Method check, String databaseUrl) throws Throwable {
        url = databaseUrl;
        try {
            connection = connect(properties());
            statement = connection.createStatement();
            update("DELETE FROM things");
            update("DELETE FROM people");
            update("""
    INSERT INTO people (id, name, pay) VALUES
        (1, 'Ada', 10.5), (2, 'Bo', 20), (3, 'Cy', 30), (4, 'Di', 40), (5, 'Ed', NULL)""");
            check.invoke(this);
            return assertions;
        } catch (InvocationTargetException failed) {
            throw failed.getCause();
        } finally {
            for (Connection each : opened) {
                each.close();
            }
        }
    }

    /** The properties of the check's own connection, each after {@code &}. */
    String properties() throws Exception {
        return "";
    }

    /** Another connection, which is closed after the check. Each property begins with {@code &}. */
    final Connection connect(String properties) throws SQLException {
        Connection another = DriverManager.getConnection(url + properties);
        opened.add(another);
        return another;
    }

    final PreparedStatement prepare(String sql, @Nullable Object... parameters) throws SQLException {
        PreparedStatement prepared = connection.prepareStatement(sql);
        for (int i = 0; i < parameters.length; i++) {
            prepared.setObject(i + 1, parameters[i]);
        }
        return prepared;
    }

    final int update(String sql, @Nullable Object... parameters) throws SQLException {
        return prepare(sql, parameters).executeUpdate();
    }

    /** The result of a query, on its first row. */
    final ResultSet first(String sql) throws SQLException {
        ResultSet rows = prepare(sql).executeQuery();
        assertThat(rows.next()).as("a row of %s", sql).isTrue();
        return rows;
    }

    /** Stores a value, and returns a result that has it in the column {@code v}. */
    final ResultSet stored(Object value) throws SQLException {
        update("UPSERT INTO things (id, v) VALUES (1, ?)", value);
        return first("SELECT v FROM things WHERE id = 1");
    }

    final String query(String sql) throws SQLException {
        return query(connection, sql);
    }

    static String query(Connection through, String sql) throws SQLException {
        return text(through.createStatement().executeQuery(sql));
    }

    /** These columns, or all, of the remaining rows: {@code 1 Ada; 2 Bo}. */
    static String text(ResultSet rows, String... labels) throws SQLException {
        StringJoiner all = new StringJoiner("; ");
        while (rows.next()) {
            StringJoiner row = new StringJoiner(" ");
            int count = labels.length == 0 ? rows.getMetaData().getColumnCount() : labels.length;
            for (int i = 0; i < count; i++) {
                row.add(labels.length == 0 ? rows.getString(i + 1) : rows.getString(labels[i]));
            }
            all.add(row.toString());
        }
        return all.toString();
    }

    /** The labels and type names: {@code id INTEGER; name VARCHAR}. */
    static String columns(ResultSetMetaData columns) throws SQLException {
        StringJoiner all = new StringJoiner("; ");
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            all.add(columns.getColumnLabel(i) + " " + columns.getColumnTypeName(i));
        }
        return all.toString();
    }

    final void equal(@Nullable Object actual, @Nullable Object expected) {
        assertThat(actual).isEqualTo(expected);
        assertions++;
    }

    final void yes(boolean actual) {
        equal(actual, true);
    }

    final void no(boolean actual) {
        equal(actual, false);
    }

    final SQLException refused(String state, ThrowingCallable call) {
        SQLException refusal = catchThrowableOfType(SQLException.class, call);
        assertThat((Throwable) refusal).as("a refusal with %s", state).isNotNull();
        assertThat(refusal.getSQLState()).as(refusal.getMessage()).isEqualTo(state);
        assertions++;
        return refusal;
    }
}
