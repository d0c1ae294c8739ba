package io.partita.planner.queries;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.read.context.OptimisticRun;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.type.ColumnDescription;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The rows of a query that an {@link OptimisticRun} has read. */
public final class ConfirmedRows implements RowCursor {
    private List<ColumnDescription> columns = List.of();
    private Cursor<@Nullable AttributeValue[]> rows = Cursor.empty();
    private @Nullable AttributeValue @Nullable [] row;

    private ConfirmedRows() {}

    /** The rows of a query: without a snapshot where that succeeds, and otherwise in the state of the context. */
    public static RowCursor open(ReadContext context, Function<ReadContext, RowCursor> opening) {
        if (context.state().isOptimistic()) {
            ConfirmedRows confirmed = new ConfirmedRows();
            Cursor<@Nullable AttributeValue[]> rows =
                    OptimisticRun.of(context, attempt -> confirmed.valuesOf(opening.apply(attempt)), HeapSize::of);
            if (rows != null) {
                confirmed.rows = rows;
                return confirmed;
            }
        }
        return opening.apply(context);
    }

    private Cursor<@Nullable AttributeValue[]> valuesOf(RowCursor attempt) {
        columns = attempt.columns();
        return new Cursor<>() {
            @Override
            public @Nullable AttributeValue @Nullable [] next() {
                if (!attempt.next()) {
                    return null;
                }
                @Nullable AttributeValue[] values = new AttributeValue[columns.size()];
                Arrays.setAll(values, attempt::value);
                return values;
            }

            @Override
            public void close() {
                attempt.close();
            }
        };
    }

    @Override
    public List<ColumnDescription> columns() {
        return columns;
    }

    @Override
    public boolean next() {
        row = rows.next();
        return row != null;
    }

    @Override
    public @Nullable AttributeValue value(int column) {
        return Objects.requireNonNull(row, "the cursor is on no row")[column];
    }

    @Override
    public void close() {
        rows.close();
    }
}
