package io.partita.workbench;

import io.partita.jdbc.ConsumedUnits;
import io.partita.jdbc.PartitaResultSet;
import io.partita.jdbc.PartitaStatement;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One statement of the page, whose rows are read page by page. One thread runs it, and any may close it. */
final class PageStatement implements AutoCloseable {

    /** A page ends early with so many bytes, and so has a few large items instead of many. */
    private static final int PAGE_BYTES = 4 << 20;

    private final PreparedStatement statement;
    private final @Nullable Connection owned;
    private final List<String> columns = new ArrayList<>();
    private @Nullable ResultSet rows;

    /** Whether the result stands on a row that no page has had. */
    private boolean isAhead;

    private PageStatement(PreparedStatement statement, @Nullable Connection owned) {
        this.statement = statement;
        this.owned = owned;
    }

    /** @param ownsConnection whether it closes the connection, also if it fails now */
    static PageStatement prepare(Connection connection, boolean ownsConnection, String sql) throws SQLException {
        try {
            return new PageStatement(connection.prepareStatement(sql), ownsConnection ? connection : null);
        } catch (SQLException refusal) {
            if (ownsConnection) {
                connection.close();
            }
            throw refusal;
        }
    }

    void execute(List<?> parameters, int fetchSize, PageProgress progress) throws SQLException {
        for (int i = 0; i < parameters.size(); i++) {
            statement.setObject(i + 1, TypedValues.value(parameters.get(i)));
        }
        statement.setFetchSize(fetchSize);
        statement
                .unwrap(PartitaStatement.class)
                .setProgressListener((task, done, total) ->
                        progress.at(total > 0 ? Math.min(1, (double) done / total) : -1, done));
        rows = statement.execute() ? statement.getResultSet() : null;
        for (int column = 1; rows != null && column <= rows.getMetaData().getColumnCount(); column++) {
            columns.add(rows.getMetaData().getColumnLabel(column));
        }
    }

    /** The next rows, with the warnings since the last call and all units so far. A missing attribute is null. */
    Map<String, Object> page(int most) throws SQLException, IOException {
        List<List<@Nullable Object>> page = new ArrayList<>();
        boolean hasMore = rows != null;
        for (long bytes = 0; hasMore && page.size() < most && bytes < PAGE_BYTES; ) {
            hasMore = isAhead || rows.next();
            isAhead = false;
            if (hasMore) {
                List<@Nullable Object> row = row(rows.unwrap(PartitaResultSet.class));
                page.add(row);
                bytes += PlainJson.bytes(row).length;
            }
        }
        // A page that asks for single rows follows a stream, whose next row may not come for long.
        if (hasMore && most > 1) {
            isAhead = rows.next();
            hasMore = isAhead;
        }
        ConsumedUnits units = statement.unwrap(PartitaStatement.class).consumed();
        return Map.of(
                "columns",
                columns,
                "rows",
                page,
                "hasMore",
                hasMore,
                "count",
                statement.getLargeUpdateCount(),
                "warnings",
                warnings(),
                "readUnits",
                units.readUnits(),
                "writeUnits",
                units.writeUnits(),
                "requests",
                units.requests());
    }

    private List<@Nullable Object> row(PartitaResultSet current) throws SQLException {
        List<@Nullable Object> row = new ArrayList<>();
        for (int column = 1; column <= columns.size(); column++) {
            Object stored = current.getStored(column);
            // Only the getter adds the zeros of a declared scale.
            Object value =
                    stored instanceof BigDecimal number && rows.getMetaData().getScale(column) > number.scale()
                            ? current.getBigDecimal(column)
                            : stored;
            row.add(value == null && current.wasMissing() ? null : TypedValues.of(value));
        }
        return row;
    }

    private List<String> warnings() throws SQLException {
        List<String> texts = new ArrayList<>();
        for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
            texts.add(warning.getMessage());
        }
        statement.clearWarnings();
        return texts;
    }

    /** The thread that runs it fails, and reports what the statement has done. */
    void cancel() throws SQLException {
        statement.cancel();
    }

    @Override
    public void close() throws SQLException {
        try (owned;
                statement) {
            statement.cancel();
        }
    }
}
