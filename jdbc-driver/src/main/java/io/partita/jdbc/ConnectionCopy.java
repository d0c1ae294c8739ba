package io.partita.jdbc;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.copy.CopyTarget;
import io.partita.jdbc.statement.KeyColumns;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.values.session.Execution;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The way of one COPY FROM to its connection. */
record ConnectionCopy(SessionConnection connection, Execution execution) implements CopyTarget {
    @Override
    public PreparedQuery prepare(String sql) throws SQLException {
        return connection.prepare(sql, KeyColumns.NONE).query();
    }

    @Override
    public void control(String sql) throws SQLException {
        connection.transactions().execute(prepare(sql), List.of(), execution);
    }

    @Override
    public List<BatchResult> executeEach(PreparedQuery query, List<List<@Nullable AttributeValue>> parameters)
            throws SQLException {
        return connection.transactions().executeEach(query, parameters, execution);
    }

    @Override
    public boolean isInTransaction() {
        return connection.transactions().isInProgress();
    }
}
