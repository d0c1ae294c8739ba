package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A statement with constraints has the same room in a transaction as one without. */
class LargeStatementsTest extends TwoConnections {
    @Override
    Home home() {
        return new ServerHome();
    }

    private static String insertEndingInADuplicate(int rows) {
        return "INSERT INTO big SELECT g, CASE WHEN g = " + rows + " THEN 1 ELSE g END FROM generate_series(1, " + rows
                + ") AS t(g)";
    }

    @BeforeEach
    void create() throws SQLException {
        run(one, "CREATE TABLE big (id INT PRIMARY KEY, m INT UNIQUE)");
    }

    private Connection with(String properties) throws SQLException {
        return DriverManager.getConnection(url + "&" + properties);
    }

    @Test
    void aFailureWithinTheLimitsLeavesNoRow() throws SQLException {
        // A tenth of the default memory, for a tenth of the rows that one transaction takes.
        try (Connection small = with("maxIntermediateBytes=26843545")) {
            assertThatThrownBy(() -> run(small, insertEndingInADuplicate(5_000)))
                    .hasFieldOrPropertyWithValue("SQLState", "23505");
        }
        assertThat(number(one, "SELECT COUNT(*) FROM big")).isZero();
    }

    @Test
    void rowsBeyondTheMemoryAreCountedAndHaveTheirGuards() throws SQLException {
        try (Connection small = with("maxIntermediateBytes=2000000&atomicStatements=false")) {
            assertThatThrownBy(() -> run(small, insertEndingInADuplicate(1_500)))
                    .hasFieldOrPropertyWithValue("SQLState", "23505")
                    .hasMessageContaining("1499 items were written");
        }
        assertThat(number(one, "SELECT COUNT(*) FROM big")).isEqualTo(1_499);
        assertThat(run(one, "INSERT INTO big SELECT -id, m FROM big ON CONFLICT (m) DO NOTHING"))
                .isZero();
    }

    @Test
    void byDefaultRowsBeyondTheMemoryStayAtomic() throws SQLException {
        try (Connection small = with("maxIntermediateBytes=2000000")) {
            assertThatThrownBy(() -> run(small, insertEndingInADuplicate(1_500)))
                    .hasFieldOrPropertyWithValue("SQLState", "23505")
                    .hasMessageNotContaining("were written");
        }
        assertThat(number(one, "SELECT COUNT(*) FROM big")).isZero();
    }

    @Test
    void aLargeStatementWithoutADraftWritesNothing() throws SQLException {
        run(one, "INSERT INTO big SELECT g, g FROM generate_series(1, 300) AS t(g)");
        try (Connection small = with("maxIntermediateBytes=100000&limits=amazon")) {
            assertThatThrownBy(
                            () -> run(
                                    small,
                                    "UPSERT INTO big SELECT g, CASE WHEN g < 200 THEN -g ELSE g + 1 END FROM generate_series(1, 300) AS t(g)"))
                    .hasFieldOrPropertyWithValue("SQLState", "54P04")
                    .hasMessageContaining("has written nothing");
        }
        assertThat(number(one, "SELECT SUM(id) FROM big WHERE id = m")).isEqualTo(45_150);
    }
}
