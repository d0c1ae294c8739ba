package io.partita.tck.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Array;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import org.junit.jupiter.api.Test;
import org.postgresql.util.PGobject;

/** JSON and arrays through JDBC, as programs for PostgreSQL bind and read them. */
class PostgresqlDocumentsTest {
    private static Connection filled(String properties) throws SQLException {
        Connection connection = DriverManager.getConnection("jdbc:partita:mem:?dialect=postgresql" + properties);
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE things (id INT PRIMARY KEY, j JSONB, k JSONB, ns BIGINT[], ts TEXT[])");
        }
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO things VALUES (1, ?::jsonb, ?, ?, ?)")) {
            insert.setString(1, "{\"a\":[1]}");
            insert.setObject(2, "null", Types.OTHER);
            insert.setArray(3, connection.createArrayOf("int8", new Long[] {1L, null}));
            insert.setObject(4, "{\"a b\"}", Types.OTHER);
            insert.executeUpdate();
        }
        return connection;
    }

    @Test
    void valuesComeBackWithTheirTypes() throws SQLException {
        try (Connection connection = filled("");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT j, k, ns, ts FROM things")) {
            assertThat(row.next()).isTrue();
            assertThat(row.getObject(1)).isEqualTo("{\"a\": [1]}");
            assertThat(row.getString(2)).isEqualTo("null");
            assertThat((Long[]) ((Array) row.getObject(3)).getArray()).containsExactly(1L, null);
            assertThat(row.getMetaData().getColumnType(3)).isEqualTo(Types.ARRAY);
            assertThat(row.getMetaData().getColumnTypeName(3)).isEqualTo("_int8");
            assertThat((String[]) row.getArray(4).getArray()).containsExactly("a b");
            assertThat(row.getString(4)).isEqualTo("{\"a b\"}");
        }
    }

    @Test
    void operatorsTakeParameters() throws SQLException {
        try (Connection connection = filled("")) {
            assertThat(finds(connection, "j ?? ? AND id = 1", "a")).isTrue();
            assertThat(finds(connection, "j ?? ? AND id = 2", "a")).isFalse();
            assertThat(finds(connection, "j ??| ?", new String[] {"x", "a"})).isTrue();
            assertThat(finds(connection, "j @> ?::jsonb", "{\"a\":[]}")).isTrue();
            assertThat(finds(connection, "j -> ? ->> 0 = '1'", "a")).isTrue();
            assertThat(finds(connection, "j - ? = '{}'", "a")).isTrue();
            assertThat(finds(connection, "ns && ?", "{1,2}")).isTrue();
            assertThat(finds(connection, "ns[?] = 1", 1)).isTrue();
            assertThat(finds(connection, "? = ANY(ts)", "a b")).isTrue();
        }
    }

    @Test
    void aPgObjectIsItsText() throws SQLException {
        PGobject json = new PGobject();
        json.setType("jsonb");
        try (Connection connection = filled("")) {
            assertThat(finds(connection, "? IS NULL", json)).isTrue();
            json.setValue("{\"a\": [1]}");
            assertThat(finds(connection, "j = ?", json)).isTrue();
        }
    }

    @Test
    void resultsNameEnumsAndPaddedText() throws SQLException {
        try (Connection connection = filled("");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TYPE mood AS ENUM ('ok')");
            statement.execute("CREATE TABLE days (m mood, ms mood[], c CHAR(2))");
            ResultSetMetaData columns =
                    statement.executeQuery("SELECT * FROM days").getMetaData();
            assertThat(columns.getColumnTypeName(1)).isEqualTo("mood");
            assertThat(columns.getColumnTypeName(2)).isEqualTo("_mood");
            assertThat(columns.getColumnType(3)).isEqualTo(Types.CHAR);
        }
    }

    @Test
    void anArrayOfKeysNeedsNoScan() throws SQLException {
        try (Connection connection = filled("&scanLimitUnits=0")) {
            assertThat(finds(connection, "id = ANY(?)", connection.createArrayOf("int4", new Integer[] {1, 2})))
                    .isTrue();
            assertThat(finds(connection, "id = ANY(?)", new int[0])).isFalse();
            assertThat(finds(connection, "id = ANY(?)", "{1,2}")).isTrue();
            assertThat(finds(connection, "id = ANY(?::int[])", "{1,2}")).isTrue();
        }
    }

    @Test
    void anIndexOfAMemberNeedsNoScan() throws SQLException {
        try (Connection connection = filled("&scanLimitUnits=0");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE INDEX by_first ON things ((j -> 'a' ->> 0))");
            assertThat(finds(connection, "j -> 'a' ->> 0 = ?", "1")).isTrue();
        }
    }

    private static boolean finds(Connection connection, String condition, Object value) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT id FROM things WHERE " + condition)) {
            query.setObject(1, value);
            try (ResultSet rows = query.executeQuery()) {
                return rows.next();
            }
        }
    }
}
