package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.aggregate.OnlyValue;
import io.partita.planner.values.row.Row;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** ANY_VALUE, which takes the first, SINGLE_VALUE, which allows no second, and FIRST_TWO. */
final class FirstValue implements Accumulator.Mergeable {
    private final AggregateFunction function;
    private final MemoryBound memory;
    private @Nullable AttributeValue first;
    private @Nullable AttributeValue second;

    FirstValue(AggregateFunction function, MemoryBound memory) {
        this.memory = memory;
        this.function = function;
    }

    @Override
    public void add(AttributeValue value, Row row) {
        if (first == null) {
            memory.replace(null, value);
            first = value;
        } else if (function == AggregateFunction.SINGLE_VALUE) {
            throw OnlyValue.severalRows();
        } else if (function == AggregateFunction.FIRST_TWO && second == null) {
            memory.replace(null, value);
            second = value;
        }
    }

    @Override
    public AttributeValue state() {
        return AttributeValue.of(
                Stream.of(first, second).filter(Objects::nonNull).toList());
    }

    @Override
    public void merge(AttributeValue state) {
        ((AttributeValue.ListValue) state).elements().forEach(value -> add(value, Row.EMPTY));
    }

    @Override
    public AttributeValue result() {
        return function == AggregateFunction.FIRST_TWO ? state() : first == null ? NullValue.NULL : first;
    }
}
