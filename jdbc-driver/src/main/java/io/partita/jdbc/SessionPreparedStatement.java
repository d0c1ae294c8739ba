package io.partita.jdbc;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.metadata.ColumnMetaData;
import io.partita.jdbc.metadata.QueryParameterMetaData;
import io.partita.jdbc.metadata.ResultColumns;
import io.partita.jdbc.statement.Batch;
import io.partita.jdbc.statement.BoundParameters;
import io.partita.jdbc.statement.KeyColumns;
import io.partita.jdbc.statement.KeyedQuery;
import io.partita.jdbc.statement.ResultKind;
import io.partita.jdbc.value.StoredTimes;
import io.partita.jdbc.value.StoredValues;
import io.partita.jdbc.value.StreamedValues;
import io.partita.jdbc.value.TargetType;
import io.partita.jdbc.value.TypeMapping;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.ColumnDescription;
import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.Ref;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.ZoneId;
import java.util.Calendar;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A statement that was prepared, with its parameters. It reads a stream when that is bound, up to the size of an item. */
final class SessionPreparedStatement extends SessionStatement implements PreparedStatement {
    private final String sql;
    private final KeyColumns keys;
    private final BoundParameters parameters;
    private List<@Nullable AttributeValue> lastAdded = List.of();
    private KeyedQuery query;
    private SessionOptions preparedFor;
    private static final long TO_THE_END = StreamedValues.TO_THE_END;

    SessionPreparedStatement(SessionConnection connection, String sql, ResultKind kind, KeyColumns keys)
            throws SQLException {
        super(connection, kind);
        this.keys = keys;
        this.sql = sql;
        this.query = connection.prepare(sql, keys);
        this.preparedFor = connection.options();
        this.parameters = new BoundParameters(query.query());
    }

    /** The query, prepared again if a property of the connection was changed since. */
    private KeyedQuery query() throws SQLException {
        requireOpen();
        SessionOptions options = session().options();
        if (!options.equals(preparedFor)) {
            query = session().prepare(sql, keys);
            preparedFor = options;
        }
        query.setTimeParameters(parameters.times());
        return query;
    }

    /** The same for an execution, which gets the warnings about the parameters. */
    private KeyedQuery query(Execution begun) throws SQLException {
        return query(begun, false);
    }

    private KeyedQuery query(Execution begun, boolean isBatch) throws SQLException {
        KeyedQuery current = query();
        parameters.warnOfLostMoments(current.query().lastPlan(), isBatch, begun);
        return current;
    }

    private List<@Nullable AttributeValue> values() throws SQLException {
        List<@Nullable AttributeValue> values =
                parameters.snapshot(session().options().maxIntermediateBytes());
        remember(sql, values);
        return values;
    }

    @Override
    public boolean execute() throws SQLException {
        return executing(begun -> run(query(begun), values(), begun));
    }

    @Override
    public ResultSet executeQuery() throws SQLException {
        return executing(begun -> rows(query(begun).query(), values(), begun));
    }

    @Override
    public long executeLargeUpdate() throws SQLException {
        return executing(begun -> count(query(begun), values(), begun));
    }

    @Override
    public int executeUpdate() throws SQLException {
        return asInt(executeLargeUpdate());
    }

    @Override
    public void addBatch() throws SQLException {
        requireOpen();
        lastAdded = parameters.snapshot(session().options().maxIntermediateBytes());
        parameters.noteEntry(batch().size() == 0);
        batch().add(lastAdded);
    }

    @Override
    public long[] executeLargeBatch() throws SQLException {
        requireOpen();
        try (Batch entries = takeBatch()) {
            if (entries.size() > 0) {
                remember(sql, lastAdded);
            }
            return executing(begun -> countEach(query(begun, entries.size() > 0), entries, begun));
        }
    }

    private void bind(int index, @Nullable AttributeValue value) throws SQLException {
        bind(index, value, null);
    }

    private void bind(int index, @Nullable AttributeValue value, @Nullable Object source) throws SQLException {
        requireOpen();
        parameters.set(index, value, source);
        if (source instanceof Timestamp moment) {
            parameters.checkMoment(index, moment, timeZone());
        }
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
                parameter -> describe(session().typeMapping(), types -> types.of(plan, parameter)));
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
        TypeMapping mapping = session().typeMapping();
        List<ColumnDescription> columns = describe(mapping, types -> types.columns(plan));
        return columns == null
                ? null
                : new ColumnMetaData(
                        new ResultColumns(columns, mapping), column -> describe(mapping, types -> types.of(column)));
    }

    /** Its text, for logs; never the values. */
    @Override
    public String toString() {
        return sql;
    }

    @Override
    public void setNull(int index, int type) throws SQLException {
        bind(index, null);
    }

    @Override
    public void setNull(int index, int type, @Nullable String typeName) throws SQLException {
        bind(index, null);
    }

    @Override
    public void setString(int index, @Nullable String value) throws SQLException {
        bind(index, value == null ? null : AttributeValue.of(value));
    }

    @Override
    public void setNString(int index, @Nullable String value) throws SQLException {
        setString(index, value);
    }

    @Override
    public void setBoolean(int index, boolean value) throws SQLException {
        bind(index, AttributeValue.of(value));
    }

    @Override
    public void setByte(int index, byte value) throws SQLException {
        bind(index, AttributeValue.of(value), value);
    }

    @Override
    public void setShort(int index, short value) throws SQLException {
        bind(index, AttributeValue.of(value), value);
    }

    @Override
    public void setInt(int index, int value) throws SQLException {
        bind(index, AttributeValue.of(value), value);
    }

    @Override
    public void setLong(int index, long value) throws SQLException {
        bind(index, AttributeValue.of(value), value);
    }

    @Override
    public void setFloat(int index, float value) throws SQLException {
        bind(index, StoredValues.of(value), value);
    }

    @Override
    public void setDouble(int index, double value) throws SQLException {
        bind(index, StoredValues.of(value), value);
    }

    @Override
    public void setBigDecimal(int index, @Nullable BigDecimal value) throws SQLException {
        bind(index, value == null ? null : StoredValues.of(value), value);
    }

    @Override
    public void setBytes(int index, byte @Nullable [] value) throws SQLException {
        bind(index, value == null ? null : AttributeValue.of(value.clone()), value);
    }

    @Override
    public void setURL(int index, @Nullable URL value) throws SQLException {
        setString(index, value == null ? null : value.toString());
    }

    @Override
    public void setArray(int index, @Nullable Array value) throws SQLException {
        bind(index, StoredValues.of(value));
    }

    // ---- dates and times ----

    @Override
    public void setDate(int index, @Nullable Date value) throws SQLException {
        setMoment(index, value, null);
    }

    @Override
    public void setDate(int index, @Nullable Date value, @Nullable Calendar calendar) throws SQLException {
        setMoment(index, value, calendar);
    }

    @Override
    public void setTime(int index, @Nullable Time value) throws SQLException {
        setMoment(index, value, null);
    }

    @Override
    public void setTime(int index, @Nullable Time value, @Nullable Calendar calendar) throws SQLException {
        setMoment(index, value, calendar);
    }

    @Override
    public void setTimestamp(int index, @Nullable Timestamp value) throws SQLException {
        setMoment(index, value, null);
    }

    @Override
    public void setTimestamp(int index, @Nullable Timestamp value, @Nullable Calendar calendar) throws SQLException {
        setMoment(index, value, calendar);
    }

    private void setMoment(int index, java.util.@Nullable Date value, @Nullable Calendar calendar) throws SQLException {
        bind(index, value == null ? null : AttributeValue.of(StoredTimes.of(value, calendar, timeZone())), value);
    }

    // ---- objects ----

    @Override
    public void setObject(int index, @Nullable Object value) throws SQLException {
        bind(index, StoredValues.inZone(value, timeZone()), value);
    }

    private ZoneId timeZone() {
        return session().timeZone();
    }

    @Override
    public void setObject(int index, @Nullable Object value, int type) throws SQLException {
        setObject(index, value, type, -1);
    }

    @Override
    public void setObject(int index, @Nullable Object value, int type, int scale) throws SQLException {
        boolean isTime = type == Types.DATE || type == Types.TIMESTAMP || type == Types.TIMESTAMP_WITH_TIMEZONE;
        // A timestamp that is cut to its date no longer names its moment.
        Object source = type == Types.DATE && value instanceof Timestamp moment ? moment.toLocalDateTime() : value;
        bind(index, TargetType.convert(value, type, scale, timeZone()), isTime ? source : null);
    }

    @Override
    public void setObject(int index, @Nullable Object value, @Nullable SQLType type) throws SQLException {
        setObject(index, value, type, -1);
    }

    @Override
    public void setObject(int index, @Nullable Object value, @Nullable SQLType type, int scale) throws SQLException {
        setObject(index, value, TargetType.code(type), scale);
    }

    private void bindBytes(int index, @Nullable InputStream stream, long length) throws SQLException {
        bind(index, stream == null ? null : AttributeValue.of(StreamedValues.bytes(stream, length)));
    }

    private void bindText(int index, @Nullable Reader reader, long length) throws SQLException {
        bind(index, reader == null ? null : AttributeValue.of(StreamedValues.text(reader, length)));
    }

    @Override
    public void setBinaryStream(int index, @Nullable InputStream value) throws SQLException {
        bindBytes(index, value, TO_THE_END);
    }

    @Override
    public void setBinaryStream(int index, @Nullable InputStream value, int length) throws SQLException {
        bindBytes(index, value, length);
    }

    @Override
    public void setBinaryStream(int index, @Nullable InputStream value, long length) throws SQLException {
        bindBytes(index, value, length);
    }

    @Override
    public void setBlob(int index, @Nullable InputStream value) throws SQLException {
        bindBytes(index, value, TO_THE_END);
    }

    @Override
    public void setBlob(int index, @Nullable InputStream value, long length) throws SQLException {
        bindBytes(index, value, length);
    }

    @Override
    public void setAsciiStream(int index, @Nullable InputStream value) throws SQLException {
        bindText(index, StreamedValues.reader(value, StandardCharsets.US_ASCII), TO_THE_END);
    }

    @Override
    public void setAsciiStream(int index, @Nullable InputStream value, int length) throws SQLException {
        bindText(index, StreamedValues.reader(value, StandardCharsets.US_ASCII), length);
    }

    @Override
    public void setAsciiStream(int index, @Nullable InputStream value, long length) throws SQLException {
        bindText(index, StreamedValues.reader(value, StandardCharsets.US_ASCII), length);
    }

    @Override
    @Deprecated
    public void setUnicodeStream(int index, @Nullable InputStream value, int length) throws SQLException {
        bindText(index, StreamedValues.reader(value, StandardCharsets.UTF_8), TO_THE_END);
    }

    @Override
    public void setCharacterStream(int index, @Nullable Reader value) throws SQLException {
        bindText(index, value, TO_THE_END);
    }

    @Override
    public void setCharacterStream(int index, @Nullable Reader value, int length) throws SQLException {
        bindText(index, value, length);
    }

    @Override
    public void setCharacterStream(int index, @Nullable Reader value, long length) throws SQLException {
        bindText(index, value, length);
    }

    @Override
    public void setNCharacterStream(int index, @Nullable Reader value) throws SQLException {
        bindText(index, value, TO_THE_END);
    }

    @Override
    public void setNCharacterStream(int index, @Nullable Reader value, long length) throws SQLException {
        bindText(index, value, length);
    }

    @Override
    public void setClob(int index, @Nullable Reader value) throws SQLException {
        bindText(index, value, TO_THE_END);
    }

    @Override
    public void setClob(int index, @Nullable Reader value, long length) throws SQLException {
        bindText(index, value, length);
    }

    @Override
    public void setNClob(int index, @Nullable Reader value) throws SQLException {
        bindText(index, value, TO_THE_END);
    }

    @Override
    public void setNClob(int index, @Nullable Reader value, long length) throws SQLException {
        bindText(index, value, length);
    }

    @Override
    public void setBlob(int index, @Nullable Blob value) throws SQLException {
        bindBytes(index, value == null ? null : value.getBinaryStream(), TO_THE_END);
    }

    @Override
    public void setClob(int index, @Nullable Clob value) throws SQLException {
        bindText(index, value == null ? null : value.getCharacterStream(), TO_THE_END);
    }

    @Override
    public void setNClob(int index, @Nullable NClob value) throws SQLException {
        bindText(index, value == null ? null : value.getCharacterStream(), TO_THE_END);
    }

    /** Not a missing feature: JDBC itself forbids it. */
    @Override
    void requireTakesText() throws SQLException {
        throw SqlErrors.of(
                SqlState.WRONG_KIND_OF_STATEMENT,
                "a prepared statement executes the text that it was prepared with; use createStatement for another");
    }

    @Override
    public void setRef(int index, @Nullable Ref value) throws SQLException {
        throw SqlErrors.unsupported("setRef: the store has no such type; setRef");
    }

    @Override
    public void setRowId(int index, @Nullable RowId value) throws SQLException {
        throw SqlErrors.unsupported("setRowId: the store has no such type; setRowId");
    }

    @Override
    public void setSQLXML(int index, @Nullable SQLXML value) throws SQLException {
        throw SqlErrors.unsupported("setSQLXML: the store has no such type (setString binds its text); setSQLXML");
    }
}
