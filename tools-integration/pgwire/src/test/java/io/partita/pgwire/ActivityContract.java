package io.partita.pgwire;

import static io.partita.pgwire.ServedPorts.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Eventually;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator finds and ends what blocks an application. PostgreSQL passes the same tests. */
abstract class ActivityContract extends NamespaceContract {
    private String awaitBlocker() throws Exception {
        String query =
                "SELECT array_to_string(pg_blocking_pids(pid), ' ') FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND state = 'active' AND datname = 'shop'";
        Eventually.holds(() -> assertThat(run(root, query)).isNotEmpty());
        return run(root, query);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "UPDATE stock SET n = 0 WHERE id = 1; UPDATE stock SET n = n + 1 WHERE id = 1 RETURNING n",
                "SELECT n FROM stock FOR SHARE; SELECT n FROM stock WHERE id = 2 FOR UPDATE",
                "LOCK TABLE stock; INSERT INTO stock VALUES (3, 6) RETURNING n",
                "ALTER TABLE stock ADD COLUMN more INT; DELETE FROM stock WHERE id = 2 RETURNING n",
                "SELECT pg_advisory_xact_lock(3); SELECT 6 || pg_advisory_xact_lock(3)::text"
            })
    void aBlockerIsFoundAndEnded(String holding, String waiting) throws Exception {
        String holder = run(one, "SELECT pg_backend_pid()");
        run(one, "BEGIN", holding);
        CompletableFuture<String> waiter = CompletableFuture.supplyAsync(() -> run(other, waiting));
        assertThat(awaitBlocker()).isEqualTo(holder);
        assertThat(run(
                        root,
                        "SELECT state, query FROM pg_stat_activity WHERE xact_start <= state_change AND pid = "
                                + holder,
                        "SELECT count(*) FROM pg_locks WHERE NOT granted",
                        "SELECT pg_terminate_backend(" + holder + ")::int"))
                .isEqualTo("idle in transaction," + holding + " 1 1");
        assertThat(waiter.get()).isEqualTo("6");
        assertThat(run(one, "COMMIT")).startsWith("!");
    }

    @Test
    void aCancelledSessionGoesOn() throws Exception {
        run(one, "BEGIN", "DELETE FROM stock");
        CompletableFuture<String> waiter =
                CompletableFuture.supplyAsync(() -> run(other, "DELETE FROM stock WHERE id = 1", "SELECT 1"));
        assertThat(awaitBlocker()).isNotEmpty();
        assertThat(run(
                        root,
                        "SELECT pg_cancel_backend(pid)::int FROM pg_locks WHERE NOT granted",
                        "SELECT pg_cancel_backend(-1)::int"))
                .isEqualTo("1 0");
        assertThat(waiter.get()).isEqualTo("!57014 1");
    }

    @Test
    void anIdleTransactionEndsAfterItsTimeOut() {
        assertThat(run(
                        one,
                        "SET idle_in_transaction_session_timeout = '1s'",
                        "BEGIN",
                        "UPDATE stock SET n = 0 WHERE id = 1"))
                .startsWith("#0 #0");
        assertThat(run(other, "UPDATE stock SET n = n + 1 WHERE id = 1 RETURNING n"))
                .isEqualTo("6");
        assertThat(run(one, "COMMIT")).startsWith("!");
    }
}
