package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;

class EditionWarningTest {
    @Test
    void eachConnectionReportsADifferenceOnce() throws SQLException {
        for (int connections = 0; connections < 2; connections++) {
            try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:EditionWarningTest");
                    Statement statement = connection.createStatement()) {
                statement.execute("SELECT 1 /* a /* b */");
                assertThat(statement.getWarnings().getSQLState()).isEqualTo("01P60");
                statement.execute("SELECT /* c /* d */ 2");
                assertThat((Throwable) statement.getWarnings()).isNull();
            }
        }
    }
}
