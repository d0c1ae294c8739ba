package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The Java values of the dialect {@code postgresql}. */
class DialectValuesTest {
    private static final String URL = "jdbc:partita:mem:?dialect=postgresql";

    @Test
    void keepTheirScaleAndTheirType() throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE fares (id INT PRIMARY KEY, price NUMERIC(8, 2), code CHAR(3))");
            statement.execute("INSERT INTO fares VALUES (7, 10.5, 'a')");
            assertThat(row(statement.executeQuery("SELECT * FROM fares")))
                    .containsExactly(7, new BigDecimal("10.50"), "a  ");
            assertThat(row(statement.executeQuery("SELECT 1, id / 2, SUM(id), SUM(price * 2) FROM fares GROUP BY id")))
                    .containsExactly(1, 3, 7L, new BigDecimal("21.00"));
        }
    }

    @Test
    void aRealHasTheDigitsOfAFloat() throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE lands (life REAL, area REAL)");
            ResultSet row = statement.executeQuery("INSERT INTO lands VALUES (78.400002, 1246700) RETURNING *");
            assertThat(row.next()).isTrue();
            assertThat(List.of(row.getString(1), row.getString(2))).containsExactly("78.4", "1.2467e+06");
        }
    }

    @Test
    void aParameterDividesAsItWasBound() throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL);
                PreparedStatement half = connection.prepareStatement("SELECT 7 / ?")) {
            half.setDouble(1, 2);
            assertThat(row(half.executeQuery())).containsExactly(3.5);
            half.setBigDecimal(1, new BigDecimal(2));
            assertThat(row(half.executeQuery())).containsExactly(new BigDecimal("3.5"));
            half.setInt(1, 2);
            assertThat(row(half.executeQuery())).containsExactly(3);
        }
    }

    private static List<Object> row(ResultSet rows) throws SQLException {
        assertThat(rows.next()).isTrue();
        List<Object> values = new ArrayList<>();
        for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
            values.add(rows.getObject(column));
        }
        return values;
    }
}
