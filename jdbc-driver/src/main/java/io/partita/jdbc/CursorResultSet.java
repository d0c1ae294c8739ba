package io.partita.jdbc;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.metadata.ColumnMetaData;
import io.partita.jdbc.metadata.Listing;
import io.partita.jdbc.metadata.ResultColumns;
import io.partita.jdbc.metadata.TypeLookup;
import io.partita.jdbc.result.EditedTable;
import io.partita.jdbc.result.ResultRows;
import io.partita.jdbc.result.RowEditor;
import io.partita.jdbc.result.ScrollableRows;
import io.partita.jdbc.result.StreamedRows;
import io.partita.jdbc.statement.ResultKind;
import io.partita.jdbc.value.FieldSize;
import io.partita.jdbc.value.JdbcType;
import io.partita.jdbc.value.TypeMapping;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.Jsonb;
import io.partita.planner.values.type.SqlType;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The result of a statement, or a listing. */
final class CursorResultSet extends ResultSetPosition implements EditedTable.StoredRow {
    private final @Nullable SessionStatement statement;
    private final ResultColumns columns;
    private final TypeLookup<ColumnDescription> types;
    private @Nullable RowEditor editor;
    private @Nullable ResultSetMetaData metaData;
    private volatile boolean closed;
    private boolean wasNull;
    private boolean wasMissing;
    private int fetchSize;
    private int fetchDirection = FETCH_FORWARD;
    private int maxFieldSize;

    private CursorResultSet(
            @Nullable SessionStatement statement,
            ResultRows rows,
            ResultColumns columns,
            TypeLookup<ColumnDescription> types) {
        super(rows, statement == null ? new ReentrantLock() : statement.lock());
        this.statement = statement;
        this.columns = columns;
        this.types = types;
    }

    /** The result of an execution, of the kind that the statement was asked for if the plan allows it. */
    static CursorResultSet open(
            SessionStatement statement,
            PreparedQuery query,
            RowCursor cursor,
            ResultColumns columns,
            Execution execution)
            throws SQLException {
        ResultKind kind = statement.resultKind();
        StreamedRows streamed = new StreamedRows(cursor, execution.maxRows());
        ResultRows rows = kind.scrollable()
                ? ScrollableRows.of(streamed, execution.options().maxIntermediateBytes())
                : streamed;
        CursorResultSet result = of(statement, rows, columns);
        result.fetchSize = execution.fetchSize();
        result.maxFieldSize = statement.getMaxFieldSize();
        if (kind.updatable()) {
            EditedTable table = EditedTable.of(
                    query, cursor.columns(), statement.session().catalog(), execution.options(), statement);
            if (table == null) {
                execution.warn(new Execution.Warning(
                        SqlState.OPTION_CHANGED.code(),
                        "the result set is read-only; to update it, select from one table with its whole primary key"));
            } else {
                result.editor = new RowEditor(table, rows, columns.count());
            }
        }
        return result;
    }

    /** Read-only rows of a statement. Their metadata outlives the connection, with the planned types. */
    static CursorResultSet of(SessionStatement statement, ResultRows rows, ResultColumns columns) {
        return new CursorResultSet(
                statement,
                rows,
                columns,
                column -> statement.session().isClosed()
                        ? JdbcType.of(column.type(), columns.mapping())
                        : statement.describe(columns.mapping(), types -> types.of(column)));
    }

    /** Rows that come from no statement. */
    static CursorResultSet listed(Listing listing) {
        return new CursorResultSet(
                null,
                new StreamedRows(listing, 0),
                new ResultColumns(listing.columns(), TypeMapping.DEFAULT),
                column -> JdbcType.of(column.type(), TypeMapping.DEFAULT));
    }

    @Override
    SQLException failed(RuntimeException failure) {
        return statement == null ? SqlErrors.of(failure) : statement.afterFailure(SqlErrors.of(failure));
    }

    @Override
    @Nullable
    AttributeValue read(int column) throws SQLException {
        requireCell(column);
        AttributeValue value;
        try {
            value = editor == null ? rows().value(column - 1) : editor.value(column - 1);
        } catch (RuntimeException failure) {
            throw failed(failure);
        }
        wasMissing = value == null;
        wasNull = value == null || value.type() == AttributeType.NULL;
        if (wasNull) {
            return null;
        }
        return maxFieldSize == 0
                ? value
                : FieldSize.cut(value, columns.get(column).type(), maxFieldSize);
    }

    @Override
    @Nullable
    AttributeValue readText(int column) throws SQLException {
        AttributeValue value = read(column);
        // Text that the program has set and not yet written is JSON text already.
        boolean isJson = value != null
                && columns.get(column).type() == SqlType.JSON
                && columns.mapping().quotesJson()
                && (editor == null || !editor.isChanged(column - 1));
        if (!isJson) {
            return value;
        }
        return value.equals(Jsonb.NULL) ? AttributeValue.of("null") : JsonCoercion.TEXT.apply(value);
    }

    @Override
    public @Nullable AttributeValue value(int column) {
        return rows().value(column);
    }

    private void requireCell(int column) throws SQLException {
        if (rows().row() == 0 && (editor == null || !editor.isInserting())) {
            requireOpen();
            throw SqlErrors.of(
                    SqlState.NO_CURRENT_ROW, "the result set is not on a row; call next(), and check its result");
        }
        requireColumn(column);
    }

    private void requireColumn(int column) throws SQLException {
        if (column < 1 || column > columns.count()) {
            requireOpen();
            throw SqlErrors.of(
                    SqlState.NO_SUCH_INDEX, "there is no column " + column + "; there are " + columns.count());
        }
    }

    @Override
    ResultColumns columns() {
        return columns;
    }

    @Override
    public int findColumn(@Nullable String label) throws SQLException {
        if (closed) {
            requireOpen();
        }
        int column = label == null ? 0 : columns.find(label);
        if (column == 0) {
            throw SqlErrors.of(SqlState.NO_SUCH_COLUMN, "there is no column " + label + " in the result");
        }
        return column;
    }

    @Override
    public boolean wasNull() throws SQLException {
        requireOpen();
        return wasNull;
    }

    @Override
    public boolean wasMissing() throws SQLException {
        requireOpen();
        return wasMissing;
    }

    @Override
    public ResultSetMetaData getMetaData() throws SQLException {
        requireOpen();
        if (metaData == null) {
            metaData = new ColumnMetaData(columns, types);
        }
        return metaData;
    }

    // ---- changing rows ----

    private RowEditor editor() throws SQLException {
        requireOpen();
        if (editor == null) {
            throw SqlErrors.unsupported(
                    "editing a read-only result set (ask for CONCUR_UPDATABLE, and select from one table with its whole primary key)");
        }
        return editor;
    }

    @Override
    void write(int column, @Nullable AttributeValue value) throws SQLException {
        RowEditor edits = editor();
        requireCell(column);
        edits.set(column - 1, value);
    }

    @Override
    void leaveRow() {
        if (editor != null) {
            editor.leaveRow();
        }
    }

    @Override
    public void updateRow() throws SQLException {
        editor().updateRow();
    }

    @Override
    public void deleteRow() throws SQLException {
        editor().deleteRow();
    }

    @Override
    public void insertRow() throws SQLException {
        editor().insertRow();
    }

    @Override
    public void refreshRow() throws SQLException {
        editor().refreshRow();
    }

    @Override
    public void cancelRowUpdates() throws SQLException {
        editor().cancelRowUpdates();
    }

    @Override
    public void moveToInsertRow() throws SQLException {
        editor().moveToInsertRow();
    }

    @Override
    public void moveToCurrentRow() throws SQLException {
        editor().moveToCurrentRow();
    }

    // ---- what it is ----

    @Override
    public @Nullable Statement getStatement() throws SQLException {
        requireOpen();
        return statement;
    }

    @Override
    public int getConcurrency() throws SQLException {
        requireOpen();
        return editor == null ? CONCUR_READ_ONLY : CONCUR_UPDATABLE;
    }

    @Override
    public int getHoldability() throws SQLException {
        requireOpen();
        return ResultSet.HOLD_CURSORS_OVER_COMMIT;
    }

    @Override
    public void setFetchDirection(int direction) throws SQLException {
        requireOpen();
        boolean isOther = direction == FETCH_REVERSE || direction == FETCH_UNKNOWN;
        if (direction != FETCH_FORWARD && (!isOther || getType() == TYPE_FORWARD_ONLY)) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, direction + " is no fetch direction of this type of result set");
        }
        fetchDirection = direction;
    }

    @Override
    public int getFetchDirection() throws SQLException {
        requireOpen();
        return fetchDirection;
    }

    /** A hint that comes too late to change anything: pages are sized when the statement is executed. */
    @Override
    public void setFetchSize(int rows) throws SQLException {
        requireOpen();
        if (rows < 0) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, "fetchSize must not be negative, as " + rows + " is");
        }
        fetchSize = rows;
    }

    @Override
    public int getFetchSize() throws SQLException {
        requireOpen();
        return fetchSize;
    }

    /** None: what there is to warn of, the statement has. */
    @Override
    public @Nullable SQLWarning getWarnings() throws SQLException {
        requireOpen();
        return null;
    }

    @Override
    public void clearWarnings() throws SQLException {
        requireOpen();
    }

    // ---- ending ----

    @Override
    public void close() throws SQLException {
        lock().lock();
        try {
            if (!closed) {
                end();
                if (statement != null) {
                    statement.resultClosed(this);
                }
            }
        } finally {
            lock().unlock();
        }
    }

    /** Closes without telling the statement, which does so itself. */
    void end() throws SQLException {
        closed = true;
        leaveRow();
        try {
            rows().close();
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
    }

    @Override
    public boolean isClosed() {
        return closed || (statement != null && statement.isClosed());
    }

    @Override
    void requireOpen() throws SQLException {
        if (statement != null) {
            statement.requireOpen();
        }
        if (closed) {
            throw SqlErrors.of(SqlState.OBJECT_CLOSED, "the result set is closed");
        }
    }
}
