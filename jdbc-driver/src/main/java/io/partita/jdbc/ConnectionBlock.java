package io.partita.jdbc;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.statement.Batch;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.optimizer.compile.StatementCompiler;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.DeclaredParameters;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.session.block.BlockError;
import io.partita.session.block.BlockFailure;
import io.partita.session.block.BlockRun;
import io.partita.session.block.BlockTarget;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The way of one DO to its connection. */
record ConnectionBlock(SessionConnection connection, Execution execution) implements BlockTarget {
    void run(Plan.RunningBlock plan) throws SQLException {
        connection.transactions().requireNoFailure();
        try {
            new BlockRun(this, execution).run(plan);
        } catch (BlockFailure failure) {
            String message = String.valueOf(failure.getMessage());
            throw failure.getCause() instanceof SQLException own
                    ? SqlErrors.reworded(own, message)
                    : SqlErrors.raised(failure.sqlState(), message);
        }
    }

    private static <T extends @Nullable Object> T translating(CallLimit.Calls<T, SQLException> calls)
            throws BlockFailure {
        try {
            return calls.make();
        } catch (SQLException failure) {
            throw inBlock(failure);
        }
    }

    private static BlockFailure inBlock(SQLException failure) {
        return new BlockFailure(
                failure.getSQLState(),
                SqlErrors.stateInHandlers(failure),
                String.valueOf(failure.getMessage()),
                failure);
    }

    @Override
    public BlockFailure explain(RuntimeException failure) {
        return inBlock(SqlErrors.of(failure));
    }

    /** A block may write on anything that it has read, so all its reads are those of a write. */
    @Override
    public PreparedQuery prepare(String sql, DeclaredParameters declared) throws BlockFailure {
        return translating(() -> connection.prepareStrong(sql + StatementCompiler.PART_OF_WRITE, declared));
    }

    @Override
    public SessionOptions options() {
        return connection.options();
    }

    @Override
    public ZoneId timeZone() {
        return connection.timeZone();
    }

    @Override
    public Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution step)
            throws BlockFailure {
        return translating(() -> connection.execute(query, parameters, step));
    }

    @Override
    public <T extends @Nullable Object> T atomically(Work<T> work) throws BlockFailure {
        return connection.transactions().isInProgress() ? afterSavepoint(work) : inOwnTransaction(work);
    }

    private <T extends @Nullable Object> T inOwnTransaction(Work<T> work) throws BlockFailure {
        SessionTransactions transactions = connection.transactions();
        try {
            transactions.execute(prepare("BEGIN", DeclaredParameters.NONE), List.of(), execution);
            T result = work.run();
            transactions.commit();
            return result;
        } catch (SQLException failure) {
            throw inBlock(failure);
        } finally {
            if (transactions.isInProgress()) {
                // A rollback has to follow a cancel or a time-out too.
                CallLimit.none().apply(() -> {
                    transactions.rollback();
                    return transactions;
                });
            }
        }
    }

    private <T extends @Nullable Object> T afterSavepoint(Work<T> work) throws BlockFailure {
        SavepointStack savepoints = translating(connection.transactions()::savepoints);
        Savepoint before = translating(() -> savepoints.set(null));
        try {
            T result = work.run();
            savepoints.release(before);
            return result;
        } catch (SQLException failure) {
            throw inBlock(failure);
        } catch (BlockFailure | RuntimeException | Error failure) {
            try {
                CallLimit.none().apply(() -> {
                    connection.transactions().rollbackTo(before);
                    savepoints.release(before);
                    return before;
                });
            } catch (SQLException lost) {
                connection.transactions().abort(lost);
                // No handler may go on with work that was not taken back.
                if (failure instanceof BlockFailure own && own.isCatchable()) {
                    throw BlockError.ROLLED_BACK.of(
                            own.getMessage() + "; the transaction is lost, so roll it back: " + lost.getMessage());
                }
            }
            throw failure;
        }
    }

    @Override
    public RowQueue newQueue() {
        return new BatchedRows(new Batch(execution.options().maxIntermediateBytes()), new ArrayDeque<>());
    }

    private record BatchedRows(Batch rows, Deque<List<@Nullable AttributeValue>> part) implements RowQueue {
        @Override
        public void add(List<@Nullable AttributeValue> row) throws BlockFailure {
            try {
                rows.add(row);
            } catch (SQLException failure) {
                throw inBlock(failure);
            }
        }

        @Override
        public @Nullable List<@Nullable AttributeValue> poll() throws BlockFailure {
            if (part.isEmpty() && rows.hasNextPart()) {
                part.addAll(translating(rows::nextPart));
            }
            return part.poll();
        }

        @Override
        public void close() {
            rows.close();
        }
    }

    @Override
    public SqlCatalog catalog() {
        return connection.engine().catalog().with(execution.options());
    }

    @Override
    public boolean undoesDefinitions() {
        return execution.options().allowsDrafts(connection.engine().catalog().capabilities());
    }
}
