package io.partita.jdbc;

import static io.partita.jdbc.SqlStates.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import io.partita.jdbc.open.StoreTarget;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions as programs and pools use them. */
final class TransactionsTest {
    private static final String URL = "jdbc:partita:mem:transactions";

    private Connection connection;
    private Connection other;

    @BeforeEach
    void open() throws SQLException {
        connection = DriverManager.getConnection(URL);
        other = DriverManager.getConnection(URL);
        execute(other, "CREATE TABLE accounts (id STRING PARTITION KEY, balance NUMBER)");
        execute(other, "INSERT INTO accounts (id, balance) VALUES ('a', 100), ('b', 0)");
        connection.setAutoCommit(false);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        execute(other, "DROP TABLE accounts");
        other.close();
    }

    private void reconnect(String properties) throws SQLException {
        connection.close();
        connection = DriverManager.getConnection(URL + "?" + properties);
        connection.setAutoCommit(false);
    }

    private static void execute(Connection on, String sql) throws SQLException {
        try (Statement statement = on.createStatement()) {
            statement.execute(sql);
        }
    }

    private static int balance(Connection on, String id) throws SQLException {
        try (PreparedStatement select = on.prepareStatement("SELECT balance FROM accounts WHERE id = ?")) {
            select.setString(1, id);
            try (ResultSet rows = select.executeQuery()) {
                return rows.next() ? rows.getInt(1) : -1;
            }
        }
    }

    private void transfer() throws SQLException {
        execute(connection, "UPDATE accounts SET balance = balance - 30 WHERE id = 'a' AND balance >= 30");
        execute(connection, "UPDATE accounts SET balance = balance + 30 WHERE id = 'b'");
    }

    @Test
    void commitsAllOrNothing() throws SQLException {
        transfer();
        assertThat(balance(connection, "b")).isEqualTo(30);
        assertThat(balance(other, "b")).isZero();
        connection.rollback();
        assertThat(balance(connection, "b")).isZero();
        transfer();
        connection.commit();
        assertThat(balance(other, "a")).isEqualTo(70);
        assertThat(balance(other, "b")).isEqualTo(30);
        connection.commit();
        connection.rollback();
    }

    @Test
    void turningAutocommitOnCommits() throws SQLException {
        transfer();
        connection.setAutoCommit(false);
        assertThat(balance(other, "a")).isEqualTo(100);
        connection.setAutoCommit(true);
        assertThat(balance(other, "a")).isEqualTo(70);
        assertThat(connection.getAutoCommit()).isTrue();
    }

    @Test
    void closingRollsBack() throws SQLException {
        transfer();
        connection.close();
        assertThat(balance(other, "a")).isEqualTo(100);
    }

    @Test
    void aPoolGetsTheConnectionBackWithoutOpenWork() throws SQLException {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(URL);
        config.setMaximumPoolSize(1);
        config.setAutoCommit(false);
        try (HikariDataSource pool = new HikariDataSource(config)) {
            try (Connection pooled = pool.getConnection()) {
                execute(pooled, "UPDATE accounts SET balance = 1 WHERE id = 'a'");
            }
            try (Connection pooled = pool.getConnection()) {
                assertThat(balance(pooled, "a")).isEqualTo(100);
                execute(pooled, "UPDATE accounts SET balance = 2 WHERE id = 'a'");
                pooled.commit();
            }
        }
        assertThat(balance(other, "a")).isEqualTo(2);
    }

    @Test
    void aConflictFailsTheCommitAndNothingElse() throws SQLException {
        reconnect("writeLocks=false");
        transfer();
        execute(other, "UPDATE accounts SET balance = 10 WHERE id = 'a'");
        SQLTransactionRollbackException conflict =
                catchThrowableOfType(SQLTransactionRollbackException.class, connection::commit);
        assertThat(conflict.getSQLState()).isEqualTo("40001");
        assertThat((Throwable) conflict)
                .hasMessageContaining("(id = 'a')")
                .hasMessageContaining("statement 1 (UPDATE accounts");
        connection.rollback();
        assertThat(balance(connection, "b")).isZero();
    }

    @Test
    void aDuplicateIsFoundAtTheStatementOrAtTheCommit() throws SQLException {
        reconnect("writeLocks=false");
        assertRefused("23505", () -> execute(connection, "INSERT INTO accounts (id) VALUES ('a')"));
        execute(connection, "INSERT INTO accounts (id) VALUES ('n')");
        execute(other, "INSERT INTO accounts (id) VALUES ('n')");
        assertRefused("23505", connection::commit);
    }

    @Test
    void savepointsTakeBackWhatCameAfterThem() throws SQLException {
        execute(connection, "UPDATE accounts SET balance = 1 WHERE id = 'a'");
        Savepoint first = connection.setSavepoint();
        execute(connection, "UPDATE accounts SET balance = 2 WHERE id = 'a'");
        Savepoint second = connection.setSavepoint("second");
        assertThat(second.getSavepointName()).isEqualTo("second");
        assertRefused("22023", second::getSavepointId);
        connection.rollback(first);
        assertRefused("3B001", () -> connection.rollback(second));
        assertThat(balance(connection, "a")).isEqualTo(1);
        connection.releaseSavepoint(first);
        assertRefused("3B001", () -> connection.rollback(first));
        connection.commit();
        assertThat(balance(other, "a")).isEqualTo(1);
    }

    @Test
    void aBatchIsPartOfTheTransaction() throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO accounts (id, balance) VALUES (?, 1)")) {
            for (String id : List.of("x", "a", "y")) {
                insert.setString(1, id);
                insert.addBatch();
            }
            BatchUpdateException failure = catchThrowableOfType(BatchUpdateException.class, insert::executeBatch);
            assertThat(failure.getUpdateCounts()).containsExactly(1, Statement.EXECUTE_FAILED, 1);
        }
        assertThat(balance(connection, "y")).isEqualTo(1);
        connection.rollback();
        assertThat(balance(connection, "y")).isEqualTo(-1);
    }

    @Test
    void rowsCanBeReadOnAfterTheCommit() throws SQLException {
        transfer();
        List<String> ids = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT id, balance FROM accounts WHERE id IN ('a', 'b')")) {
            while (rows.next()) {
                ids.add(rows.getString(1) + rows.getInt(2));
                connection.commit();
            }
        }
        assertThat(ids).containsExactlyInAnyOrder("a70", "b30");
    }

    @Test
    void aDefinitionBelongsToItsTransaction() throws SQLException {
        transfer();
        execute(connection, "DROP TABLE accounts");
        connection.rollback();
        assertThat(balance(other, "a")).isEqualTo(100);
    }

    @Test
    void withTheLimitsOfAmazonADefinitionFollowsNoWriteAndOutlastsARollback() throws SQLException {
        reconnect("limits=amazon");
        transfer();
        assertRefused("25001", () -> execute(connection, "CREATE TABLE more (id STRING PARTITION KEY)"));
        connection.rollback();
        assertThat(balance(other, "a")).isEqualTo(100);

        execute(connection, "CREATE TABLE more (id STRING PARTITION KEY)");
        connection.rollback();
        assertThat(connection.getWarnings().getSQLState()).isEqualTo("01P05");
        execute(other, "DROP TABLE more");
    }

    @Test
    void oneItemIsWrittenOnceHoweverItIsFound() throws SQLException {
        execute(
                other,
                "CREATE TABLE orders (id STRING PARTITION KEY, state STRING,"
                        + " GLOBAL INDEX by_state (state PARTITION KEY))");
        execute(other, "INSERT INTO orders (id, state, total) VALUES ('o', 'open', 1)");
        execute(connection, "UPDATE orders SET total = total + 1 WHERE id = 'o'");
        execute(connection, "UPDATE orders AS o SET o.total = o.total * 10 WHERE o.id = 'o'");
        execute(connection, "UPDATE orders SET total = total + 3, state = 'paid' WHERE state = 'open'");
        connection.commit();
        try (Statement statement = other.createStatement();
                ResultSet rows = statement.executeQuery("SELECT total FROM orders WHERE state = 'paid'")) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt(1)).isEqualTo(23);
        }
        execute(other, "DROP TABLE orders");
    }

    @Test
    void anItemThatIsTooLargeOnlyAtTheCommitFailsIt() throws SQLException {
        reconnect("writeLocks=false");
        execute(connection, "UPDATE accounts SET mine = '" + "x".repeat(300_000) + "' WHERE id = 'a'");
        execute(connection, "UPDATE accounts SET balance = 1 WHERE id = 'b'");
        execute(other, "UPDATE accounts SET theirs = '" + "x".repeat(200_000) + "' WHERE id = 'a'");
        SQLException failure = catchThrowableOfType(SQLException.class, connection::commit);
        assertThat(failure.getSQLState()).isEqualTo("22001");
        assertThat((Throwable) failure)
                .hasMessageContaining("(id = 'a')")
                .hasMessageContaining("statement 1 (UPDATE accounts")
                .hasMessageContaining("nothing was committed");
        assertThat(balance(other, "b")).isZero();
    }

    @Test
    void aTableThatWasDeletedWithoutSqlBeforeTheCommitFailsIt() throws SQLException {
        execute(other, "CREATE TABLE dropped (id STRING PARTITION KEY)");
        transfer();
        execute(connection, "INSERT INTO dropped (id) VALUES ('d')");
        try (StoreLease lease = SharedStores.OF_THIS_JVM.lease(new StoreTarget.NamedMemory("transactions", false))) {
            lease.items().deleteTable("dropped");
        }
        SQLException failure = catchThrowableOfType(SQLException.class, connection::commit);
        assertThat(failure.getSQLState()).isEqualTo("42P01");
        assertThat((Throwable) failure)
                .hasMessageContaining("\"dropped\"")
                .hasMessageContaining("nothing was committed");
        connection.rollback();
        assertThat(balance(other, "a")).isEqualTo(100);
    }

    @Test
    void aStatementThatPassesALimitIsRefusedWithBothNumbers() throws SQLException {
        reconnect("limits=amazon");
        try (PreparedStatement insert = connection.prepareStatement("UPSERT INTO accounts (id, text) VALUES (?, ?)")) {
            insert.setString(2, "");
            for (int i = 0; i < 100; i++) {
                insert.setString(1, "n" + i);
                insert.executeUpdate();
            }
            insert.setString(1, "one too many");
            assertThat(refusal(insert)).contains("101 items").contains("100:");
            connection.rollback();
            insert.setString(2, "x".repeat(400_000));
            for (int i = 0; i < 10; i++) {
                insert.setString(1, "n" + i);
                insert.executeUpdate();
            }
            insert.setString(1, "one too many");
            assertThat(refusal(insert)).contains("4400").contains("4194304");
        }
        connection.commit();
        assertThat(balance(other, "one too many")).isEqualTo(-1);
    }

    private static String refusal(PreparedStatement statement) {
        SQLException refusal = catchThrowableOfType(SQLException.class, statement::executeUpdate);
        assertThat(refusal.getSQLState()).isEqualTo("54P04");
        return String.valueOf(refusal.getMessage());
    }

    @Test
    void aSerializableTransactionThatOnlyReadsNeedsNoWrite() throws SQLException {
        connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        assertThat(balance(connection, "a") + balance(connection, "b")).isEqualTo(100);
        connection.commit();
        assertThat(balance(connection, "a")).isEqualTo(100);
        execute(other, "UPDATE accounts SET balance = 10 WHERE id = 'a'");
        assertThat(balance(connection, "b")).isZero();
        assertRefused("40001", connection::commit);
    }

    @ParameterizedTest
    @ValueSource(strings = {"limits", "snapshotAge"})
    void aSerializableTransactionReadsNoRangesThatItsCommitCannotCheck(String property) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty(property, property.equals("limits") ? "amazon" : "0");
        try (Connection limited =
                DriverManager.getConnection(connection.getMetaData().getURL(), properties)) {
            execute(limited, "BEGIN ISOLATION LEVEL SERIALIZABLE");
            assertRefused("0AP01", () -> execute(limited, "SELECT sum(balance) FROM accounts"));
        }
    }

    @Test
    void aSerializableTransactionChecksWhatItHasRead() throws SQLException {
        connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        assertThat(balance(connection, "a")).isEqualTo(100);

        assertRefused("25001", () -> connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED));
        execute(other, "UPDATE accounts SET balance = 10 WHERE id = 'a'");
        assertThat(balance(connection, "a")).isEqualTo(100);
        execute(connection, "UPDATE accounts SET balance = 100 WHERE id = 'b'");
        assertRefused("40001", connection::commit);
        assertThat(balance(connection, "a")).isEqualTo(10);
        connection.commit();
    }

    @Test
    void theMetaDataSaysWhatThereIs() throws SQLException {
        DatabaseMetaData metaData = connection.getMetaData();
        assertThat(metaData.supportsTransactions()).isTrue();
        assertThat(metaData.supportsSavepoints()).isTrue();
        assertThat(metaData.dataDefinitionCausesTransactionCommit()).isFalse();
        assertThat(metaData.dataDefinitionIgnoredInTransactions()).isFalse();
        assertThat(metaData.getDefaultTransactionIsolation()).isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
        assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
    }
}
