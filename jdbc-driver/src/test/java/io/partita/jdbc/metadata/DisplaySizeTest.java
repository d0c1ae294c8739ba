package io.partita.jdbc.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisplaySizeTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DECIMAL(8,2)|10",
                "NUMERIC(5)|6",
                "DECIMAL(2,2)|5",
                "NUMBER|166",
                "SMALLINT|6",
                "UUID|36",
                "CHAR(3)|3"
            })
    void followsTheDeclaration(String type, int size) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE sized (c " + type + ", id INT PRIMARY KEY)");

            assertThat(statement
                            .executeQuery("SELECT * FROM sized")
                            .getMetaData()
                            .getColumnDisplaySize(1))
                    .isEqualTo(size);
        }
    }
}
