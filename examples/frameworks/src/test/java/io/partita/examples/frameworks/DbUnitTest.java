package io.partita.examples.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import java.sql.Connection;
import java.sql.DriverManager;
import org.dbunit.Assertion;
import org.dbunit.database.IDatabaseConnection;
import org.dbunit.operation.DatabaseOperation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The operations and comparisons of DBUnit. */
class DbUnitTest extends SharedDatabase {
    @Test
    void insertsRefreshesAndDeletes() throws Exception {
        try (Connection connection = DriverManager.getConnection(URL)) {
            IDatabaseConnection database = DbUnitFixture.load(connection);
            jdbc.update("UPDATE orders SET address.city = 'Graz'");
            jdbc.update("DELETE FROM orders WHERE customer = 'Grace'");
            jdbc.update("INSERT INTO orders (customer, day) VALUES ('Zoe', '2026-01-01')");
            DatabaseOperation.REFRESH.execute(database, DbUnitFixture.orders());
            assertThat(column("SELECT address.city FROM orders ORDER BY customer"))
                    .containsExactly("Wien", "Wien", "Köln", null);
            assertThat(DbUnitFixture.load(connection).getRowCount("orders")).isEqualTo(3);
            DatabaseOperation.DELETE_ALL.execute(database, DbUnitFixture.orders());
            assertThat(database.getRowCount("orders")).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "address.lines[1].floor = CAST(2 AS VARCHAR)",
                "address.lines = [{'floor': 2}, 'Ring 1']",
                "tags = <<'tea'>>"
            })
    void findsADifferenceInADocument(String change) throws Exception {
        try (Connection connection = DriverManager.getConnection(URL)) {
            IDatabaseConnection database = DbUnitFixture.load(connection);
            jdbc.update("UPDATE orders SET " + change + " WHERE customer = 'Ada' AND day = '2026-03-01'");
            assertThatThrownBy(() -> Assertion.assertEquals(DbUnitFixture.orders(), database.createDataSet()))
                    .hasMessageContaining("row=0, col=" + change.substring(0, 4));
        }
    }

    @Test
    void comparesNumbersThatAreReportedAsNumeric() throws Exception {
        try (Connection connection = DriverManager.getConnection(NUMERIC_URL)) {
            Assertion.assertEquals(
                    DbUnitFixture.orders(), DbUnitFixture.load(connection).createDataSet());
        }
    }
}
