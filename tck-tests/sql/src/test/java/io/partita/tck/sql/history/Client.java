package io.partita.tck.sql.history;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Workers;
import io.partita.session.LocalSession;
import io.partita.session.LocalTransaction;
import java.time.InstantSource;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The query layer of one process, with a catalog and a clock of its own. */
final class Client implements AutoCloseable {
    static final String DONE = "done";

    private final ItemStore store;
    private final QueryEngine engine;
    private volatile Execution execution = Execution.of(SessionOptions.DEFAULT);
    private volatile String lastMessage = "";

    Client(ItemStore store, InstantSource clock, Workers.Pause pause) {
        this.store = store;
        this.engine = new QueryEngine(store, clock, new Workers(Runnable::run, 1, pause));
    }

    /**
     * The rows of a query, the count of a write, {@link #DONE}, or an SQLSTATE after an exclamation mark. Writes and definitions use
     * the schemas that this client has cached; queries ask for them again.
     */
    String run(String sql) {
        boolean isQuery = sql.matches("(SELECT|SHOW|CHECK) .*");
        if (isQuery) {
            engine.catalog().invalidateAll();
        }
        execution = Execution.of(SessionOptions.DEFAULT);
        try {
            Outcome outcome = execution.apply(
                    () -> engine.prepare(sql, SessionOptions.DEFAULT).execute(List.of(), execution));
            if (outcome instanceof Outcome.Rows rows) {
                try (RowCursor cursor = rows.cursor()) {
                    return isQuery ? text(cursor) : DONE;
                }
            }
            return outcome instanceof Outcome.Count count ? String.valueOf(count.items()) : DONE;
        } catch (QueryException failure) {
            lastMessage = failure.getMessage();
            return "!"
                    + (failure.getCause() instanceof StoreException cause && failure.code() == QueryErrorCode.STORE
                            ? ofStore(cause.code())
                            : failure.code().sqlState());
        }
    }

    /** Runs statements as one transaction, and returns {@link #DONE} or an SQLSTATE after an exclamation mark. */
    String migrate(List<String> statements) {
        SessionOptions options = SessionOptions.DEFAULT;
        LocalTransaction transaction = new LocalSession(engine).begin(Isolation.READ_COMMITTED);
        try {
            for (String sql : statements) {
                if (sql.startsWith("SAVEPOINT")) {
                    transaction.save(0);
                } else if (sql.startsWith("ROLLBACK TO")) {
                    transaction.restore(0);
                } else {
                    transaction.execute(transaction.engine().prepare(sql, options), List.of(), Execution.of(options));
                }
            }
            transaction.commitWithoutToken(options);
            return DONE;
        } catch (QueryException failure) {
            lastMessage = failure.getMessage();
            return "!" + failure.code().sqlState();
        } finally {
            transaction.discard();
        }
    }

    /** Runs a write as a batch of one entry. */
    List<BatchResult> batch(String sql) {
        return engine.prepare(sql, SessionOptions.DEFAULT)
                .executeEach(List.of(List.of()), Execution.of(SessionOptions.DEFAULT));
    }

    /** The driver gives these their SQLSTATEs. */
    private static String ofStore(ErrorCode code) {
        return code == ErrorCode.UNKNOWN_OUTCOME ? QueryErrorCode.OUTCOME_UNKNOWN.sqlState() : code.name();
    }

    /** Runs statements that have to succeed. */
    void prepare(List<String> statements) {
        for (String sql : statements) {
            if (run(sql).startsWith("!")) {
                throw new IllegalStateException(sql + ": " + lastMessage);
            }
        }
    }

    private static String text(RowCursor cursor) {
        StringJoiner rows = new StringJoiner("; ");
        while (cursor.next()) {
            rows.add(IntStream.range(0, cursor.columns().size())
                    .mapToObj(
                            column -> cursor.columns().get(column).label() + "=" + ScalarText.of(cursor.value(column)))
                    .collect(Collectors.joining(" ")));
        }
        return rows.toString();
    }

    /** That of the last statement that has failed. */
    String lastMessage() {
        return lastMessage;
    }

    /** That of the statement which runs, or ran last. */
    Execution execution() {
        return execution;
    }

    @Override
    public void close() {
        engine.close();
        store.close();
    }
}
