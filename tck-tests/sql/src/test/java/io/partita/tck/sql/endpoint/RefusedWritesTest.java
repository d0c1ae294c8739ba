package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** At Amazon, a refused write leaves nothing behind, and nothing for an undo to take back. */
class RefusedWritesTest extends DoctoredDatabase {
    private volatile boolean refuses;

    private Connection filled(String constraint) throws SQLException {
        endpoint.doctor(request -> (refuses
                                && request.operation().matches("(Put|Update|Delete|TransactWrite)Items?")
                                && !request.body().contains("partita_job_")
                        ? Answer.error(400, "AccessDeniedException")
                        : endpoint.forward(request))
                .asAmazon());
        Connection connection = connect("dynamodb://");
        run(connection, "CREATE TABLE pay (id INT PRIMARY KEY, n INT " + constraint + ")");
        run(connection, "INSERT INTO pay VALUES (1, 10), (2, 20)");
        return connection;
    }

    @ParameterizedTest
    @CsvSource({
        "UPDATE /*+ JOB(j) */ pay SET n = n + 1, '', false, 1|11 2|20",
        "UPDATE /*+ JOB(j) */ pay SET n = n + 1, UNIQUE, true, 1|11 2|20",
        "DELETE /*+ JOB(j) */ FROM pay, '', true, 2|20",
        "DELETE /*+ JOB(j) RATE(units 9000) */ FROM pay, UNIQUE, false, 2|20"
    })
    void anUndoKeepsTheSameChangeByTheApplication(String job, String constraint, boolean continues, String rows)
            throws SQLException {
        Connection connection = filled(constraint);
        refuses = true;
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(state(() -> run(connection, job))).isEqualTo("28000");
        }
        refuses = false;
        run(connection, job.replace("JOB(j)", "CONSISTENT") + " WHERE id = 1");
        if (continues) {
            run(connection, job);
        }
        run(connection, "UNDO JOB j");
        assertThat(String.join(" ", run(connection, "SELECT id, n FROM pay ORDER BY id")))
                .isEqualTo(rows);
    }

    @Test
    void anUndoIsRefusedAfterAConversion() throws SQLException {
        Connection connection = filled("");
        run(connection, "DELETE /*+ JOB(j) */ FROM pay WHERE id = 1");
        run(connection, "ALTER TABLE pay ALTER n TYPE INT USING n * 100");
        assertThat(state(() -> run(connection, "UNDO JOB j"))).isEqualTo("55000");
    }

    @Test
    void aReadOnlyConnectionTakesNoAdvisoryLock() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Connection connection = DriverManager.getConnection(amazon.url() + "&readOnly=true")) {
            for (String sql : List.of(
                    "SELECT pg_advisory_lock(1)",
                    "SELECT pg_try_advisory_xact_lock_shared(1, 2)",
                    "EXPLAIN ANALYZE SELECT pg_advisory_xact_lock(1)")) {
                assertThat(state(() -> run(connection, sql))).as(sql).isEqualTo("25006");
            }
            run(connection, "SELECT pg_advisory_unlock_all()");
            assertThat(amazon.store().listTables()).isEmpty();
        }
    }
}
