package io.partita.planner.writes.request;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.RowOrder;
import io.partita.planner.queries.spill.RowSorter;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Brings the rows of one key together in bounded memory, for a statement with more keys than the heap could hold. For one thread; must be closed. */
public final class RowsByKey implements AutoCloseable {

    private final RowSorter sorter;

    public RowsByKey(Execution execution) {
        this.sorter = new RowSorter(
                RowOrder.ascending(2),
                Long.MAX_VALUE,
                MemoryBound.spilling(execution, "of the keys that it writes", "write fewer rows at a time"));
    }

    public void add(PrimaryKey key, AttributeValue row) {
        sorter.add(new AttributeValue[] {key.partition(), key.sort()}, new Tuple(row));
    }

    /** Passes on the first row of each key. Returns whether a key had several. */
    public boolean forEachFirst(Consumer<AttributeValue> visitor) {
        @Nullable AttributeValue[] last = {};
        boolean hasRepeats = false;
        for (Row row = sorter.next(); row != null; row = sorter.next()) {
            if (Arrays.equals(last, sorter.keys())) {
                hasRepeats = true;
            } else {
                last = sorter.keys();
                visitor.accept(((Tuple) row).value(0));
            }
        }
        return hasRepeats;
    }

    @Override
    public void close() {
        sorter.close();
    }
}
