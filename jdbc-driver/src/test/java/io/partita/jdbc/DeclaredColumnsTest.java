package io.partita.jdbc;

import static io.partita.jdbc.SqlStates.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A declared column has its type whichever setter the value came by. */
class DeclaredColumnsTest {
    private Connection connection;

    @BeforeEach
    void open() throws SQLException {
        connection = DriverManager.getConnection("jdbc:partita:mem:declared-columns");
        execute("CREATE TABLE things (id INTEGER PRIMARY KEY, price DECIMAL(6, 2), sold BOOLEAN, name VARCHAR(5) NOT"
                + " NULL, doc MAP, tags STRING SET)");
        execute("INSERT INTO things (id, name) VALUES (1, 'Ann')");
    }

    @AfterEach
    void close() throws SQLException {
        execute("DROP TABLE things");
        connection.close();
    }

    private void execute(String text) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(text);
        }
    }

    private interface Setter {
        void set(PreparedStatement statement) throws SQLException;
    }

    /** The type and text of a column after a value was bound to it. */
    private String stored(String column, Setter setter) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE things SET " + column + " = ? WHERE id = 1")) {
            setter.set(update);
            assertThat(update.executeUpdate()).isEqualTo(1);
        }
        try (Statement select = connection.createStatement();
                ResultSet row =
                        select.executeQuery("SELECT TYPEOF(" + column + "), " + column + " FROM things WHERE id = 1")) {
            assertThat(row.next()).isTrue();
            return row.getString(1) + " " + row.getString(2);
        }
    }

    @Test
    void numbers() throws SQLException {
        assertThat(stored("price", statement -> statement.setString(1, "7.50"))).isEqualTo("N 7.50");
        assertThat(stored("price", statement -> statement.setObject(1, "8"))).isEqualTo("N 8.00");
        assertThat(stored("price", statement -> statement.setObject(1, "9", Types.VARCHAR)))
                .isEqualTo("N 9.00");
        assertThat(stored("price", statement -> statement.setCharacterStream(1, new StringReader("10"))))
                .isEqualTo("N 10.00");
        assertThat(stored("price", statement -> statement.setDouble(1, 0.125))).isEqualTo("N 0.13");
    }

    @Test
    void booleansAndText() throws SQLException {
        assertThat(stored("sold", statement -> statement.setString(1, "true"))).isEqualTo("BOOL true");
        assertThat(stored("sold", statement -> statement.setInt(1, 0))).isEqualTo("BOOL false");
        assertThat(stored("name", statement -> statement.setInt(1, 300))).isEqualTo("S 300");
        assertThat(stored("name", statement -> statement.setBigDecimal(1, new BigDecimal("1E+2"))))
                .isEqualTo("S 100");
        assertThat(stored("name", statement -> statement.setBoolean(1, true))).isEqualTo("S true");
    }

    @Test
    void documents() throws SQLException {
        assertThat(stored("doc", statement -> statement.setString(1, "{\"a\":1}")))
                .isEqualTo("M {\"a\":1}");
        assertThat(stored("tags", statement -> statement.setObject(1, "[\"b\",\"a\"]")))
                .isEqualTo("SS [\"a\",\"b\"]");
    }

    @Test
    void whatDoesNotFitIsRefusedWithItsColumn() {
        assertRefused("22018", () -> stored("price", statement -> statement.setString(1, "dear")))
                .hasMessageContaining("\"price\"");
        assertRefused("22003", () -> stored("price", statement -> statement.setInt(1, 10_000)))
                .hasMessageContaining("\"price\"");
        assertRefused("22001", () -> stored("name", statement -> statement.setString(1, "Dorothea")))
                .hasMessageContaining("\"name\"");
        assertRefused("23502", () -> stored("name", statement -> statement.setNull(1, Types.VARCHAR)))
                .hasMessageContaining("\"name\"");
    }

    @Test
    void metadataHasWhatIsRequired() throws SQLException {
        try (ResultSet columns = connection.getMetaData().getColumns(null, null, "things", "%")) {
            StringBuilder required = new StringBuilder();
            while (columns.next()) {
                if (columns.getString("IS_NULLABLE").equals("NO")) {
                    required.append(columns.getString("COLUMN_NAME")).append(' ');
                }
            }
            assertThat(required).hasToString("id name ");
        }
    }
}
