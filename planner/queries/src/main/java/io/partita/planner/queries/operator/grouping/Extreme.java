package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.values.row.Row;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** MIN and MAX, by the order that ORDER BY has. */
final class Extreme implements Accumulator.Mergeable {
    private final Comparator<AttributeValue> order;
    private final MemoryBound memory;
    private @Nullable AttributeValue extreme;

    Extreme(Comparator<AttributeValue> order, MemoryBound memory) {
        this.memory = memory;
        this.order = order;
    }

    @Override
    public void add(AttributeValue value, Row row) {
        if (extreme == null || isBeyond(value, extreme)) {
            memory.replace(extreme, value);
            extreme = value;
        }
    }

    private boolean isBeyond(AttributeValue value, AttributeValue than) {
        return order.compare(value, than) > 0;
    }

    @Override
    public AttributeValue state() {
        return result();
    }

    @Override
    public void merge(AttributeValue state) {
        if (state != NullValue.NULL) {
            add(state, Row.EMPTY);
        }
    }

    @Override
    public AttributeValue result() {
        return extreme == null ? NullValue.NULL : extreme;
    }
}
