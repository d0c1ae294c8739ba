package io.partita.jdbc;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.metadata.ColumnMetaData;
import io.partita.jdbc.metadata.QueryParameterMetaData;
import io.partita.jdbc.metadata.ResultColumns;
import io.partita.jdbc.statement.Batch;
import io.partita.jdbc.statement.BoundParameters;
import io.partita.jdbc.statement.KeyColumns;
import io.partita.jdbc.statement.KeyedQuery;
import io.partita.jdbc.statement.ResultKind;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.SessionOptions;
import io.partita.planner.model.type.ColumnDescription;
import java.sql.ParameterMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A statement that was prepared, with its parameters. */
final class SessionPreparedStatement extends StreamParameters {
    private final String sql;
    private final KeyColumns keys;
    private final BoundParameters parameters;
    private List<@Nullable AttributeValue> lastAdded = List.of();
    private KeyedQuery query;
    private SessionOptions preparedFor;

    SessionPreparedStatement(SessionConnection connection, String sql, ResultKind kind, KeyColumns keys)
            throws SQLException {
        super(connection, kind);
        this.keys = keys;
        this.sql = sql;
        this.query = connection.prepare(sql, keys);
        this.preparedFor = connection.options();
        this.parameters = new BoundParameters(query.query().parameters());
    }

    /** The query, prepared again if a property of the connection was changed since. */
    private KeyedQuery query() throws SQLException {
        requireOpen();
        SessionOptions options = session().options();
        if (!options.equals(preparedFor)) {
            query = session().prepare(sql, keys);
            preparedFor = options;
        }
        return query;
    }

    private List<@Nullable AttributeValue> values() throws SQLException {
        List<@Nullable AttributeValue> values =
                parameters.snapshot(session().options().maxIntermediateBytes());
        remember(sql, values);
        return values;
    }

    @Override
    public boolean execute() throws SQLException {
        return executing(begun -> run(query(), values(), begun));
    }

    @Override
    public ResultSet executeQuery() throws SQLException {
        return executing(begun -> rows(query().query(), values(), begun));
    }

    @Override
    public long executeLargeUpdate() throws SQLException {
        return executing(begun -> count(query(), values(), begun));
    }

    @Override
    public int executeUpdate() throws SQLException {
        return asInt(executeLargeUpdate());
    }

    @Override
    public void addBatch() throws SQLException {
        requireOpen();
        lastAdded = parameters.snapshot(session().options().maxIntermediateBytes());
        batch().add(lastAdded);
    }

    @Override
    public long[] executeLargeBatch() throws SQLException {
        requireOpen();
        try (Batch entries = takeBatch()) {
            if (entries.size() > 0) {
                remember(sql, lastAdded);
            }
            return executing(begun -> countEach(query(), entries, begun));
        }
    }

    @Override
    void bind(int index, @Nullable AttributeValue value) throws SQLException {
        requireOpen();
        parameters.set(index, value);
    }

    @Override
    public void clearParameters() throws SQLException {
        requireOpen();
        parameters.clear();
    }

    @Override
    public ParameterMetaData getParameterMetaData() throws SQLException {
        Plan plan = currentPlan();
        return new QueryParameterMetaData(
                query.query().parameters(),
                parameter -> describe(session().nativeDocuments(), types -> types.of(plan, parameter)));
    }

    private Plan currentPlan() throws SQLException {
        try {
            return session().within(getQueryTimeout(), () -> query().query().plan());
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
    }

    /** The columns of the rows that executing it will return, or null if it returns none or they are not known yet. */
    @Override
    public @Nullable ResultSetMetaData getMetaData() throws SQLException {
        Plan plan = currentPlan();
        boolean isNative = session().nativeDocuments();
        List<ColumnDescription> columns = describe(isNative, types -> types.columns(plan));
        return columns == null
                ? null
                : new ColumnMetaData(
                        new ResultColumns(columns, isNative), column -> describe(isNative, types -> types.of(column)));
    }

    /** Its text, for logs; never the values. */
    @Override
    public String toString() {
        return sql;
    }
}
