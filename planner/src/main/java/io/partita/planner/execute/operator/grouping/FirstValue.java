package io.partita.planner.execute.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.execute.read.MemoryBound;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Row;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** ANY_VALUE, which takes the first, and SINGLE_VALUE, which allows no second. */
final class FirstValue implements Accumulator.Mergeable {
    private final boolean single;
    private final MemoryBound memory;
    private @Nullable AttributeValue first;

    FirstValue(boolean single, MemoryBound memory) {
        this.memory = memory;
        this.single = single;
    }

    @Override
    public void add(AttributeValue value, Row row) {
        if (first == null) {
            memory.replace(null, value);
            first = value;
        } else if (single) {
            throw new QueryException(
                    QueryErrorCode.MORE_THAN_ONE_ROW,
                    "a subquery that stands for one value returned more than one row;"
                            + " add a condition or LIMIT 1, or use IN or EXISTS");
        }
    }

    @Override
    public AttributeValue state() {
        return AttributeValue.of(first == null ? List.of() : List.of(first));
    }

    @Override
    public void merge(AttributeValue state) {
        ((AttributeValue.ListValue) state).elements().forEach(value -> add(value, Row.EMPTY));
    }

    @Override
    public AttributeValue result() {
        return first == null ? NullValue.NULL : first;
    }
}
