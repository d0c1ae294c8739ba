package io.partita.session.block;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.statements.DeclaredParameters;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The connection on which a block runs. */
public interface BlockTarget {
    /** Some steps of a block. */
    interface Work<T extends @Nullable Object> {
        T run() throws BlockFailure;
    }

    /** Rows that are all added before the first is taken. Many go into a temporary file. */
    interface RowQueue extends AutoCloseable {
        void add(List<@Nullable AttributeValue> row) throws BlockFailure;

        /** Returns null after the last row. */
        @Nullable
        List<@Nullable AttributeValue> poll() throws BlockFailure;

        @Override
        void close();
    }

    RowQueue newQueue();

    /** A failure of the query layer as the connection reports it. */
    BlockFailure explain(RuntimeException failure);

    PreparedQuery prepare(String sql, DeclaredParameters declared) throws BlockFailure;

    /** The options of the connection, which a statement of the block may have changed. */
    SessionOptions options();

    /** The same for its time zone. */
    ZoneId timeZone();

    Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution step) throws BlockFailure;

    /** Does work after a savepoint, or else in a transaction of its own, and takes it back if it fails. */
    <T extends @Nullable Object> T atomically(Work<T> work) throws BlockFailure;

    /** The catalog as its transaction sees it. */
    SqlCatalog catalog();

    /** Whether a rollback takes definitions back. */
    boolean undoesDefinitions();
}
