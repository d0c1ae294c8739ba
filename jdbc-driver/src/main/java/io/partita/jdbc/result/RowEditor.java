package io.partita.jdbc.result;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The values that an updatable result set has not written yet, for its current row or its insert row. */
public final class RowEditor {
    private final EditedTable table;
    private final ResultRows rows;
    private final int width;
    private final Map<Integer, AttributeValue> changes = new TreeMap<>();
    private boolean isInserting;

    public RowEditor(EditedTable table, ResultRows rows, int width) {
        this.table = table;
        this.rows = rows;
        this.width = width;
    }

    public boolean isInserting() {
        return isInserting;
    }

    /** The value of a column, from 0, with its change. */
    public @Nullable AttributeValue value(int column) {
        return isInserting || changes.containsKey(column) ? changes.get(column) : rows.value(column);
    }

    /** Whether a column, from 0, has a value that is not written yet. */
    public boolean isChanged(int column) {
        return changes.containsKey(column);
    }

    /** Changes a column, from 0. Setting a key to the value that it has changes nothing. */
    public void set(int column, @Nullable AttributeValue value) throws SQLException {
        table.requireStored(column);
        if (isInserting || !table.isKey(column)) {
            changes.put(column, value == null ? AttributeValue.nullValue() : value);
        } else if (!Objects.equals(value, rows.value(column))) {
            throw SqlErrors.unsupported(
                    "changing the primary key in column " + (column + 1) + " (insert a new row, and delete this one)");
        }
    }

    /** If the write fails, the changes stay, so that the caller can correct them. */
    public void updateRow() throws SQLException {
        List<@Nullable AttributeValue> row = currentRow("updateRow");
        if (!changes.isEmpty()) {
            rows.updated(table.update(row, changes));
            changes.clear();
        }
    }

    public void deleteRow() throws SQLException {
        table.delete(currentRow("deleteRow"));
        rows.deleted();
        changes.clear();
    }

    public void refreshRow() throws SQLException {
        rows.updated(table.read(currentRow("refreshRow")));
        changes.clear();
    }

    public void cancelRowUpdates() throws SQLException {
        if (isInserting) {
            throw noRow("cancelRowUpdates");
        }
        changes.clear();
    }

    public void insertRow() throws SQLException {
        if (!isInserting) {
            throw SqlErrors.of(SqlState.NO_CURRENT_ROW, "call moveToInsertRow() before insertRow()");
        }
        rows.inserted(table.insert(changes));
        changes.clear();
    }

    public void moveToInsertRow() {
        changes.clear();
        isInserting = true;
    }

    public void moveToCurrentRow() {
        if (isInserting) {
            leaveRow();
        }
    }

    /** Discards the changes, and leaves the insert row. */
    public void leaveRow() {
        changes.clear();
        isInserting = false;
    }

    private List<@Nullable AttributeValue> currentRow(String method) throws SQLException {
        if (isInserting || rows.row() == 0) {
            throw noRow(method);
        }
        try {
            return IntStream.range(0, width).mapToObj(rows::value).toList();
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
    }

    private SQLException noRow(String method) {
        return SqlErrors.of(
                SqlState.NO_CURRENT_ROW,
                method + "() needs a row of the result; call " + (isInserting ? "moveToCurrentRow()" : "next()")
                        + " first");
    }
}
