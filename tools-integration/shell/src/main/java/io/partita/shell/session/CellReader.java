package io.partita.shell.session;

import io.partita.jdbc.PartitaResultSet;
import io.partita.shell.print.Cell;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads the rows of a result as cells, each value as what it is, whatever the column is declared to be. */
public final class CellReader {
    private static final String JSON_NULL = "null";

    private final PartitaResultSet rows;
    private final List<String> labels = new ArrayList<>();
    /** Whether the column is a date or time, which an item may hold as a number. */
    private final List<Boolean> temporal = new ArrayList<>();

    public CellReader(ResultSet rows) throws SQLException {
        this.rows = rows.unwrap(PartitaResultSet.class);
        ResultSetMetaData description = rows.getMetaData();
        for (int i = 1; i <= description.getColumnCount(); i++) {
            int type = description.getColumnType(i);
            labels.add(description.getColumnLabel(i));
            temporal.add(type == Types.DATE || type == Types.TIME || type == Types.TIMESTAMP);
        }
    }

    /** The labels of the columns. */
    public List<String> labels() {
        return List.copyOf(labels);
    }

    /** The cells of the current row. */
    public List<Cell> cells() throws SQLException {
        List<Cell> cells = new ArrayList<>(labels.size());
        for (int i = 1; i <= labels.size(); i++) {
            cells.add(cell(i));
        }
        return cells;
    }

    /** The cells, with the driver's text for some kinds. That text follows the dialect. */
    List<Cell> driverCells(Set<Cell.Kind> kinds) throws SQLException {
        List<Cell> cells = cells();
        for (int i = 0; i < cells.size(); i++) {
            Cell.Kind kind = cells.get(i).kind();
            if (kinds.contains(kind)) {
                cells.set(i, new Cell(kind, rows.getString(i + 1)));
            }
        }
        return cells;
    }

    /** Whether a value of the current row is the binary that stands for JSON's null. */
    public boolean isJsonNull(int column) throws SQLException {
        return rows.getStored(column) instanceof byte[] bytes
                && bytes.length == JSON_NULL.length()
                && JSON_NULL.equals(rows.getString(column));
    }

    private Cell cell(int column) throws SQLException {
        Object stored = rows.getStored(column);
        if (stored == null) {
            return rows.wasMissing() ? Cell.MISSING : Cell.NULL;
        }
        if (stored instanceof byte[] && isJsonNull(column)) {
            return new Cell(Cell.Kind.DOCUMENT, JSON_NULL);
        } else if (stored instanceof String) {
            // A string in a JSON column gets its quotes.
            return Cell.of(rows.getString(column));
        }
        boolean isEncodedTime = stored instanceof Number && temporal.get(column - 1);
        return Cell.of(isEncodedTime ? rows.getObject(column) : stored);
    }
}
