package io.partita.tools.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.base.Database;
import org.flywaydb.core.internal.database.base.Table;
import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;
import org.jspecify.annotations.Nullable;

/** The database during one command of Flyway. */
final class MigratedDatabase extends Database<MigrationConnection> {
    private static final String NO_TRANSACTION = "01P06";

    private @Nullable MigrationLock lock;
    private boolean hasRolledBack;

    MigratedDatabase(Configuration configuration, JdbcConnectionFactory connections, StatementInterceptor interceptor) {
        super(configuration, connections, interceptor);
    }

    /**
     * Takes the lock, or confirms it. It is kept until the command ends: processes that took turns would each plan with
     * the tables as they had cached them before the other's migration.
     */
    void lock(String history) {
        try {
            if (lock == null) {
                lock = new MigrationLock(
                        jdbcConnectionFactory.openConnection(),
                        history,
                        Executors.newSingleThreadScheduledExecutor(MigratedDatabase::heartbeatThread));
            }
            lock.hold(configuration.getLockRetryCount(), () -> TimeUnit.SECONDS.sleep(1));
        } catch (SQLException failure) {
            throw new FlywaySqlException("Unable to lock " + history, failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new FlywayException("Interrupted while waiting for the lock of " + history, interrupted);
        }
    }

    private static Thread heartbeatThread(Runnable task) {
        Thread thread = new Thread(task, "partita-flyway-heartbeat");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void close() {
        try {
            if (lock != null) {
                lock.close();
            }
        } finally {
            lock = null;
            super.close();
        }
    }

    @Override
    protected MigrationConnection doGetConnection(Connection connection) {
        return new MigrationConnection(this, connection);
    }

    @Override
    public void ensureSupported(Configuration configuration) {
        // The SQL is the driver's, whatever the version of the server.
    }

    @Override
    public boolean supportsDdlTransactions() {
        try {
            return getJdbcMetaData().supportsDataDefinitionAndDataManipulationTransactions();
        } catch (SQLException failure) {
            throw new FlywaySqlException("Unable to ask whether definitions can be rolled back", failure);
        }
    }

    /** Where every definition commits, a transaction would only limit the size of a migration. */
    @Override
    public boolean supportsMultiStatementTransactions() {
        return supportsDdlTransactions();
    }

    @Override
    public boolean useSingleConnection() {
        return true;
    }

    @Override
    public boolean catalogIsSchema() {
        return false;
    }

    @Override
    public String getBooleanTrue() {
        return "TRUE";
    }

    @Override
    public String getBooleanFalse() {
        return "FALSE";
    }

    @Override
    public String doQuote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    @Override
    protected String doGetCurrentUser() throws SQLException {
        return Objects.requireNonNullElse(super.doGetCurrentUser(), "");
    }

    @Override
    @SuppressWarnings("rawtypes") // As Flyway declares it.
    public String getRawCreateScript(Table table, boolean baseline) {
        String create = """
                CREATE TABLE %s (
                    installed_rank INTEGER PRIMARY KEY,
                    version VARCHAR(50),
                    description VARCHAR(200) NOT NULL,
                    type VARCHAR(20) NOT NULL,
                    script VARCHAR(1000) NOT NULL,
                    checksum INTEGER,
                    installed_by VARCHAR(128) NOT NULL,
                    installed_on TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP,
                    execution_time INTEGER NOT NULL,
                    success BOOLEAN NOT NULL
                ) WITH (scan = 'allow');
                """.formatted(table);
        return baseline ? create + getBaselineStatement(table) + ";" : create;
    }

    /**
     * Flyway asks for this between a script and its row of the history. That row would be lost with a transaction that
     * the script has left open, so the transaction is rolled back, and the last parameter, success, counts as false.
     */
    @Override
    @SuppressWarnings("rawtypes") // As Flyway declares it.
    public String getInsertStatement(Table table) {
        String insert = super.getInsertStatement(table);
        if (!rollBackOpenTransaction()) {
            return insert;
        }
        hasRolledBack = true;
        return insert.replace("?)", "? AND FALSE)");
    }

    /** Whether BEGIN had opened one. */
    private boolean rollBackOpenTransaction() {
        Connection connection = getMainConnection().getJdbcConnection();
        try (Statement statement = connection.createStatement()) {
            if (!connection.getAutoCommit()) {
                return false;
            }
            statement.execute("ROLLBACK");
            SQLWarning warning = statement.getWarnings();
            return warning == null || !NO_TRANSACTION.equals(warning.getSQLState());
        } catch (SQLException failure) {
            throw new FlywaySqlException("Unable to end the transaction of a migration", failure);
        }
    }

    /** @throws FlywayException if a script has left its transaction open */
    void requireCommitted() {
        if (hasRolledBack) {
            throw new FlywayException("A migration has BEGIN without COMMIT. Its transaction was rolled back;"
                    + " add COMMIT, and run repair");
        }
    }

    /** An old answer would make Flyway apply a migration twice. */
    @Override
    @SuppressWarnings("rawtypes") // As Flyway declares it.
    public String getSelectStatement(Table table) {
        return super.getSelectStatement(table).replaceFirst("SELECT", "SELECT /*+ CONSISTENT */");
    }
}
