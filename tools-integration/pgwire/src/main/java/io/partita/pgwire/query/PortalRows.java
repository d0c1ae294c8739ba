package io.partita.pgwire.query;

import io.partita.engine.api.item.AttributeValue;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.value.ResultField;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.session.service.SessionLimits;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of an executed statement, in the fields that the client is told of. */
final class PortalRows implements AutoCloseable {
    /** Columns without a type get that of their values in so many rows or bytes. */
    private static final int TYPING_ROWS = 1_000;

    private static final long TYPING_BYTES = 1 << 20;

    private final RowCursor cursor;
    private final Execution execution;
    private final boolean follows;
    private final Deque<@Nullable AttributeValue[]> ahead = new ArrayDeque<>(0);
    private List<ResultField> fields;

    /** For each field its column of the cursor, or -1; null if they are in the same order. */
    private int @Nullable [] columns;

    private boolean isExhausted;

    /** @param follows whether the cursor may wait for its next row without end */
    PortalRows(RowCursor cursor, Execution execution, boolean follows) {
        this.cursor = cursor;
        this.execution = execution;
        this.follows = follows;
        this.fields = List.of();
    }

    /** Takes the fields from the cursor, and from its first rows. */
    void findFields(ResultShapes shapes) throws SQLException {
        fields = shapes.of(cursor.columns());
        if (follows || areFieldsTyped()) {
            return;
        }
        for (long bytes = 0; ahead.size() < TYPING_ROWS && bytes < TYPING_BYTES && advance(); ) {
            ahead.add(current());
            bytes += Stream.of(ahead.getLast()).mapToLong(HeapSize::of).sum();
        }
        fields = IntStream.range(0, fields.size())
                .mapToObj(i -> fields.get(i).isTyped()
                        ? fields.get(i)
                        : fields.get(i).typedBy(ahead.stream().map(row -> row[i])))
                .toList();
    }

    private boolean areFieldsTyped() {
        for (ResultField field : fields) {
            if (!field.isTyped()) {
                return false;
            }
        }
        return true;
    }

    /** Keeps to an earlier description. The columns of {@code *} depend on the items of a document table, so they are found by name. */
    void keepTo(List<ResultField> promised) {
        fields = promised;
        if (hasLabelsOf(promised)) {
            return;
        }
        List<String> labels =
                cursor.columns().stream().map(ColumnDescription::label).toList();
        List<String> expected = promised.stream().map(ResultField::label).toList();

        // A name that occurs twice stands for its columns in their order.
        List<@Nullable String> left = new ArrayList<>(labels);
        columns = new int[expected.size()];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = left.indexOf(expected.get(i));
            if (columns[i] >= 0) {
                left.set(columns[i], null);
            }
        }
        left.removeIf(Objects::isNull);
        if (!left.isEmpty()) {
            execution.warn(new Execution.Warning(
                    Execution.Warning.HIDDEN_ATTRIBUTE,
                    "the prepared statement has no columns for the attributes " + left + "; select them by name"));
        }
    }

    private boolean hasLabelsOf(List<ResultField> promised) {
        List<ColumnDescription> own = cursor.columns();
        boolean areSame = own.size() == promised.size();
        for (int i = 0; areSame && i < own.size(); i++) {
            areSame = own.get(i).label().equals(promised.get(i).label());
        }
        return areSame;
    }

    List<ResultField> fields() {
        return fields;
    }

    /** The next row, or null after the last. */
    @Nullable
    AttributeValue @Nullable [] next() {
        return !ahead.isEmpty() ? ahead.remove() : advance() ? current() : null;
    }

    private boolean advance() {
        if (!isExhausted && !cursor.next()) {
            isExhausted = true;
            cursor.close();
        }
        return !isExhausted;
    }

    private @Nullable AttributeValue[] current() {
        @Nullable AttributeValue[] row = new AttributeValue[fields.size()];
        long bytes = 0;
        for (int i = 0; i < row.length; i++) {
            int column = columns == null ? i : columns[i];
            row[i] = column < 0 ? null : cursor.value(column);
            bytes += HeapSize.of(row[i]);
            SessionLimits.checkRow(bytes);
        }
        return row;
    }

    void send(@Nullable AttributeValue[] row, FormatCodes formats, Outbox out) throws SQLException {
        out.begin(ServerMessage.DATA_ROW).int16(row.length);
        for (int i = 0; i < row.length; i++) {
            ResultField field = fields.get(i);
            out.value(field.bytes(field.styled(row[i], execution), formats.isBinary(i), execution.timeZone()));
        }
        out.end();
        if (follows) {
            out.flush();
        }
    }

    @Override
    public void close() {
        isExhausted = true;
        ahead.clear();
        cursor.close();
    }
}
