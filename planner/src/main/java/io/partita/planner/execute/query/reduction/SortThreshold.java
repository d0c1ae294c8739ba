package io.partita.planner.execute.query.reduction;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.execute.query.spill.RowSorter;
import org.jspecify.annotations.Nullable;

/** Rejects stored items whose first sort key is a number behind that of the last wanted row. For one thread. */
final class SortThreshold {
    private final RowSorter sorter;
    private final EncodedColumns columns;
    private final int place;
    private final boolean ascending;
    private long last = EncodedColumns.NOT_FIXED;

    SortThreshold(RowSorter sorter, EncodedColumns columns, int place, boolean ascending) {
        this.sorter = sorter;
        this.columns = columns;
        this.place = place;
        this.ascending = ascending;
    }

    /** Returns whether the item at hand cannot be among the first rows. The threshold only gets stricter, so it is renewed when an item passes. */
    boolean rejects() {
        long number = columns.fixedPoint(place);
        if (isBehind(number)) {
            return true;
        }
        @Nullable AttributeValue[] keys = sorter.lastWanted();
        last = keys == null || keys[0] == null ? EncodedColumns.NOT_FIXED : EncodedColumns.fixedPoint(keys[0]);
        return isBehind(number);
    }

    private boolean isBehind(long number) {
        return number != EncodedColumns.NOT_FIXED
                && last != EncodedColumns.NOT_FIXED
                && (ascending ? number > last : number < last);
    }
}
