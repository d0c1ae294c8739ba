package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.RowOrder;
import io.partita.planner.queries.spill.RowSorter;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The values that accumulators would have to hold after the memory of their table is full. They are sorted by group,
 * and a group gets its own just before its result is asked for.
 */
final class LateValues implements AutoCloseable {
    private final Aggregation[] aggregations;
    private final RowSorter sorter;
    private @Nullable Row next;
    private boolean isRead;

    LateValues(Aggregation[] aggregations, MemoryBound memory) {
        this.aggregations = aggregations;
        this.sorter = new RowSorter(RowOrder.ascending(3), Long.MAX_VALUE, memory);
    }

    void add(int group, int call, Accumulator accumulator, Row row) {
        for (AttributeValue value : aggregations[call].values(row)) {
            if (!(accumulator instanceof DistinctValues distinct && distinct.has(value))) {
                sorter.add(
                        new AttributeValue[] {
                            AttributeValue.of(group), AttributeValue.of(call), areSortedByValue(call) ? value : null
                        },
                        aggregations[call].isOrdered() ? row : areSortedByValue(call) ? new Tuple() : new Tuple(value));
            }
        }
    }

    /** Equal values then come together, so that none has to be remembered. */
    private boolean areSortedByValue(int call) {
        return aggregations[call].isDistinct() && !aggregations[call].isOrdered();
    }

    /** Adds the values of a group. Groups come in the order of their numbers. */
    void complete(int group, Accumulator[] accumulators, MemoryBound memory) {
        if (!isRead) {
            isRead = true;
            next = sorter.next();
        }
        long before = memory.held();
        @Nullable AttributeValue[] previous = null;
        for (; next != null && number(0) == group; next = sorter.next()) {
            int call = number(1);
            if (aggregations[call].isOrdered()) {
                aggregations[call].add(accumulators[call], next);
            } else if (!areSortedByValue(call)) {
                accumulators[call].add(((Tuple) next).value(0), next);
            } else if (!Arrays.equals(previous, sorter.keys())) {
                ((DistinctValues) accumulators[call]).addOnce(sorter.keys()[2]);
            }
            previous = sorter.keys();
            memory.require(memory.held() - before);
        }
        memory.grow(before - memory.held());
    }

    private int number(int key) {
        return ((AttributeValue.NumberValue) sorter.keys()[key]).value().intValueExact();
    }

    @Override
    public void close() {
        sorter.close();
    }
}
