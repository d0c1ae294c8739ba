package io.partita.jdbc;

import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.Meaning;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import org.jspecify.annotations.Nullable;

/** The transactions of a connection as JDBC has them. */
abstract class TransactedConnection extends ConnectionState implements PartitaConnection {
    private final SessionTransactions transactions;

    TransactedConnection(boolean readOnly, SessionTransactions transactions) {
        super(readOnly);
        transactions.follow(super::refusesWrites);
        this.transactions = transactions;
    }

    final SessionTransactions transactions() {
        return transactions;
    }

    /** Lets the error of a statement abort its transaction, if the dialect has it so. */
    final SQLException failed(SQLException failure) {
        if (dialect().has(Meaning.FAILED_TRANSACTIONS)) {
            transactions.fail(failure);
        }
        return SqlErrors.in(dialect(), failure);
    }

    private void warnIfFailed() {
        if (transactions.hasFailed()) {
            warn(SessionTransactions.NOT_COMMITTED.sqlState(), SessionTransactions.NOT_COMMITTED.message());
        }
    }

    @Override
    final boolean refusesWrites() {
        return super.refusesWrites() || transactions.isReadOnly();
    }

    @Override
    public final void setAutoCommit(boolean autoCommit) throws SQLException {
        requireOpen();
        if (autoCommit != transactions.isAutoCommit()) {
            warnIfFailed();
        }
        limited(() -> {
            transactions.setAutoCommit(autoCommit);
            return null;
        });
    }

    @Override
    public final boolean getAutoCommit() throws SQLException {
        requireOpen();
        return transactions.isAutoCommit();
    }

    /** Commits what the statements since the last end of a transaction have written; with autocommit that is nothing. */
    @Override
    public final void commit() throws SQLException {
        requireOpen();
        warnIfFailed();
        limited(() -> {
            transactions.commit();
            return null;
        });
    }

    @Override
    public final void rollback() throws SQLException {
        requireOpen();
        if (!transactions.isInProgress()) {
            throw SqlErrors.of(
                    SqlState.NO_TRANSACTION, "there is nothing to roll back: each statement was committed by itself");
        }
        transactions.rollback();
        warnOfRollback();
    }

    private void warnOfRollback() {
        transactions.lastingDefinitions().warn(warning -> warn(warning.sqlState(), warning.message()));
    }

    @Override
    public final void rollback(@Nullable Savepoint savepoint) throws SQLException {
        requireOpen();
        transactions.rollbackTo(required(savepoint));
        warnOfRollback();
    }

    @Override
    public final Savepoint setSavepoint() throws SQLException {
        return setSavepoint(null);
    }

    @Override
    public final Savepoint setSavepoint(@Nullable String name) throws SQLException {
        requireOpen();
        transactions.requireNoFailure();
        return transactions.savepoints().set(name);
    }

    @Override
    public final void releaseSavepoint(@Nullable Savepoint savepoint) throws SQLException {
        requireOpen();
        transactions.requireNoFailure();
        transactions.savepoints().release(required(savepoint));
    }

    private static Savepoint required(@Nullable Savepoint savepoint) throws SQLException {
        if (savepoint == null) {
            throw SqlErrors.of(SqlState.NO_SAVEPOINT, "a savepoint is needed, and null was given");
        }
        return savepoint;
    }

    /** A level that there is not is taken for the next higher one, as JDBC has it. */
    @Override
    public final void setTransactionIsolation(int level) throws SQLException {
        requireOpen();
        transactions.setIsolation(
                switch (level) {
                    case Connection.TRANSACTION_NONE,
                            Connection.TRANSACTION_READ_UNCOMMITTED,
                            Connection.TRANSACTION_READ_COMMITTED -> Isolation.READ_COMMITTED;
                    case Connection.TRANSACTION_REPEATABLE_READ, Connection.TRANSACTION_SERIALIZABLE ->
                        Isolation.SERIALIZABLE;
                    default -> throw SqlErrors.of(SqlState.INVALID_VALUE, level + " is no isolation level");
                });
    }

    @Override
    public final int getTransactionIsolation() throws SQLException {
        requireOpen();
        return transactions.isolation() == Isolation.SERIALIZABLE
                ? Connection.TRANSACTION_SERIALIZABLE
                : Connection.TRANSACTION_READ_COMMITTED;
    }

    @Override
    public final TransactionOutcome resolve(String token) throws SQLException {
        requireOpen();
        return limited(() -> transactions.resolve(token));
    }

    @Override
    public final boolean isInTransaction() throws SQLException {
        requireOpen();
        return transactions.isInProgress();
    }
}
