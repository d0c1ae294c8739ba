package io.partita.jdbc.copy;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.execute.BatchResult;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The connection through which COPY FROM writes, under the limits of that statement. */
public interface CopyTarget {
    PreparedQuery prepare(String sql) throws SQLException;

    /** Executes a statement that controls the transaction. */
    void control(String sql) throws SQLException;

    List<BatchResult> executeEach(PreparedQuery query, List<List<@Nullable AttributeValue>> parameters)
            throws SQLException;

    boolean isInTransaction();
}
