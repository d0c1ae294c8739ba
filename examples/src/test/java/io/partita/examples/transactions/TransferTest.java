package io.partita.examples.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.partita.examples.transactions.SpringTransfer.Bank;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("extended")
class TransferTest {
    private HikariDataSource pool;

    @BeforeEach
    void open(TestInfo test) throws SQLException {
        pool = PooledTransfer.pool("jdbc:partita:mem:" + test.getDisplayName().replace("()", ""));
        Accounts.create(pool);
    }

    @AfterEach
    void close() {
        pool.close();
    }

    /** From three threads, and half as much back. */
    private static void atOnce(Callable<?> there, Callable<?> back) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(3);
        try {
            List<Future<?>> workers = new ArrayList<>();
            for (Callable<?> transfer : List.of(there, there, back)) {
                workers.add(threads.submit(() -> {
                    for (int i = 0; i < 10; i++) {
                        transfer.call();
                    }
                    return null;
                }));
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void plainJdbcRunsATransactionAgainAfterAConflict() throws Exception {
        atOnce(
                () -> {
                    PooledTransfer.transfer(pool, "ann", "bob", 2);
                    return null;
                },
                () -> {
                    PooledTransfer.transfer(pool, "bob", "ann", 2);
                    return null;
                });
        assertThat(Accounts.balances(pool)).isEqualTo("ann 80, bob 120");
        assertThatThrownBy(() -> PooledTransfer.transfer(pool, "ann", "bob", 81))
                .hasMessageContaining("no account ann");
        assertThat(Accounts.balances(pool)).isEqualTo("ann 80, bob 120");
    }

    @Test
    void springRollsBackAfterAnException() throws Exception {
        try (AnnotationConfigApplicationContext context =
                SpringTransfer.context(pool, new JdbcTransactionManager(pool))) {
            Bank bank = context.getBean(Bank.class);
            atOnce(
                    () -> {
                        SpringTransfer.transfer(bank, "ann", "bob", 2);
                        return null;
                    },
                    () -> {
                        SpringTransfer.transfer(bank, "bob", "ann", 2);
                        return null;
                    });
            assertThat(Accounts.balances(pool)).isEqualTo("ann 80, bob 120");
            assertThatThrownBy(() -> bank.transfer("ann", "bob", 81)).isInstanceOf(IllegalArgumentException.class);
            assertThat(Accounts.balances(pool)).isEqualTo("ann 80, bob 120");
        }
    }

    @Test
    void springsOtherManagerRollsBackTheSame() throws Exception {
        try (AnnotationConfigApplicationContext context =
                SpringTransfer.context(pool, new DataSourceTransactionManager(pool))) {
            Bank bank = context.getBean(Bank.class);
            SpringTransfer.transfer(bank, "ann", "bob", 20);
            assertThat(Accounts.balances(pool)).isEqualTo("ann 80, bob 120");
            assertThatThrownBy(() -> bank.transfer("ann", "bob", 81)).isInstanceOf(IllegalArgumentException.class);
            assertThat(Accounts.balances(pool)).isEqualTo("ann 80, bob 120");
        }
    }

    /** Writes an account in a transaction, and once more beside it. */
    private void conflict(DataSourceTransactionManager manager) {
        JdbcTemplate database = new JdbcTemplate(pool);
        new TransactionTemplate(manager).executeWithoutResult(status -> {
            database.update("UPDATE accounts SET balance = balance + 1 WHERE id = 'ann'");
            database.queryForObject("SELECT balance FROM accounts WHERE id = 'ann'", Long.class);
            beside("UPDATE accounts SET balance = balance * 2 WHERE id = 'ann'");
        });
    }

    private void beside(String text) {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(text);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Test
    void springTellsAConflictByTheManager() throws Exception {
        // With locks, the second writer would wait, and no commit would fail.
        pool.close();
        pool = PooledTransfer.pool(pool.getJdbcUrl() + "?writeLocks=false");
        assertThatThrownBy(() -> conflict(new JdbcTransactionManager(pool)))
                .isInstanceOf(ConcurrencyFailureException.class);
        assertThatThrownBy(() -> conflict(new DataSourceTransactionManager(pool)))
                .isInstanceOf(TransactionSystemException.class);
        assertThat(Accounts.balances(pool)).isEqualTo("ann 400, bob 100");
    }

    @Test
    void jooqTakesANestedTransactionBackAlone() throws Exception {
        JooqTransfer.transfer(pool, "ann", "bob", 30);
        assertThat(Accounts.balances(pool)).isEqualTo("ann 69, bob 130");
        JooqTransfer.transfer(pool, "ann", "bob", 69);
        assertThat(Accounts.balances(pool)).isEqualTo("ann 0, bob 199");
        assertThatThrownBy(() -> JooqTransfer.transfer(pool, "ann", "bob", 1))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void jdbiDecidesByWhatItHasRead() throws Exception {
        atOnce(() -> JdbiTransfer.transfer(pool, "ann", "bob", 4), () -> JdbiTransfer.transfer(pool, "bob", "ann", 4));
        assertThat(Accounts.balances(pool)).isEqualTo("ann 60, bob 140");
        assertThat(JdbiTransfer.transfer(pool, "ann", "bob", 61)).isFalse();
        assertThat(Accounts.balances(pool)).isEqualTo("ann 60, bob 140");
    }
}
