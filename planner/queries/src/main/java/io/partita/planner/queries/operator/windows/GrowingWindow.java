package io.partita.planner.queries.operator.windows;

import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.operator.tuples.RowOrder;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.page.ChainedCursor;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The window functions of one sorted partition, where none of them looks further ahead than one row. It computes them for the first rows, and again for twice as many
 * whenever those are used up. So a limit ends the read, and all rows take twice the work at most.
 */
public final class GrowingWindow implements Cursor<Row> {
    private static final int FIRST_ROWS = 24;

    /** When the first rows take this part of the statement's memory, the whole partition is computed, which may spill. */
    private static final int MEMORY_SHARE = 16;

    private final RowNode.Window window;
    private final Cursor<Row> input;
    private final ReadContext context;
    private final RowOrder order;
    private final List<Row> taken = new ArrayList<>();
    private long bytes;
    private Cursor<Row> results = Cursor.empty();

    /** The results up to here have all their peers. */
    private long settled;

    private long returned;

    public GrowingWindow(RowNode.Window window, Cursor<Row> input, ReadContext context) {
        this.window = window;
        this.input = input;
        this.context = context;
        this.order = new RowOrder(window.order());
    }

    @Override
    public @Nullable Row next() {
        if (returned == settled) {
            results.close();
            settled = takeMore();
            Cursor<Row> rest = settled == Long.MAX_VALUE ? input : Cursor.empty();
            results = WindowedTuples.open(
                    window, new ChainedCursor<>(List.of(() -> Cursor.of(taken), () -> rest)), context);
            for (long row = 0; row < returned; row++) {
                results.next();
            }
        }
        returned++;
        return results.next();
    }

    /** Reads on to the first row of a later group of peers, and returns how many rows are settled then. */
    private long takeMore() {
        int wanted = Math.max(FIRST_ROWS, 2 * taken.size());
        while (bytes < context.execution().options().maxIntermediateBytes() / MEMORY_SHARE) {
            Row row = input.next();
            if (row == null) {
                break;
            }
            taken.add(row);
            bytes += HeapSize.of(row);
            if (taken.size() > wanted
                    && order.compare(
                                    order.keys(row, context.arguments()),
                                    order.keys(taken.get(taken.size() - 2), context.arguments()))
                            != 0) {
                return taken.size() - 1L;
            }
        }
        return Long.MAX_VALUE;
    }

    @Override
    public void close() {
        results.close();
        input.close();
    }
}
