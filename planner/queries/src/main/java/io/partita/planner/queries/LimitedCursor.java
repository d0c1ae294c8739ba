package io.partita.planner.queries;

import io.partita.planner.queries.access.Cursor;
import io.partita.planner.values.row.Row;
import org.jspecify.annotations.Nullable;

/** Some items skipped, and so many kept; what is behind them is not read. */
final class LimitedCursor implements Cursor<Row> {
    private final Cursor<Row> input;
    private long toSkip;
    private long left;

    LimitedCursor(Cursor<Row> input, long skipped, long kept) {
        this.input = input;
        this.toSkip = skipped;
        this.left = kept;
    }

    @Override
    public @Nullable Row next() {
        while (left > 0) {
            Row item = input.next();
            if (item == null) {
                break;
            } else if (toSkip == 0) {
                left--;
                return item;
            }
            toSkip--;
        }
        left = 0;
        input.close();
        return null;
    }

    @Override
    public boolean isReady() {
        return left > 0 && input.isReady();
    }

    @Override
    public void close() {
        input.close();
    }
}
