package io.partita.session.registry;

import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.Map;

/** What the registry can do to a session. No method blocks. */
public interface SessionControl {
    /** Cancels its running statement, if it has one. */
    void cancel();

    /** Ends the session. Its running statement fails with the reason. */
    void end(QueryException reason);

    /** The rows of {@code pg_cursors}. Only a statement of the session asks. */
    default List<Map<String, Object>> cursors() {
        return List.of();
    }

    /** The same for {@code pg_prepared_statements}. */
    default List<Map<String, Object>> preparedStatements() {
        return List.of();
    }
}
