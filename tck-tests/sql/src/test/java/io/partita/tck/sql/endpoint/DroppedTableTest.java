package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A connection has a table and a plan in its caches when another client drops the table. */
final class DroppedTableTest extends DoctoredDatabase {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SHOW INDEXES FROM things",
                "SHOW PARTITIONS things",
                "SELECT * FROM things WHERE k = 'a'",
                "SELECT COUNT(*) FROM things",
                "DELETE FROM things WHERE k = 'a'",
                "TRUNCATE TABLE things"
            })
    void aStatementFailsWithTheStateOfAnUnknownTable(String statement) throws SQLException {
        Connection connection = connect("//");
        run(connection, "CREATE TABLE things (k STRING PARTITION KEY, n INTEGER)");
        run(connection, statement);
        run(connect("//"), "DROP TABLE things");
        assertThat(state(() -> run(connection, statement))).isEqualTo("42P01");
    }
}
