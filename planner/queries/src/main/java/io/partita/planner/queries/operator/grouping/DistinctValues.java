package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.MixedTypes;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.row.Row;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Hands each value on once, with the first row that has it. */
final class DistinctValues implements Accumulator.Mergeable {
    private final Accumulator function;
    private final boolean keepsRows;
    private final MemoryBound memory;
    private final Map<AttributeValue, Row> seen = new LinkedHashMap<>();
    private @Nullable AttributeType firstType;
    private boolean isMixed;

    /**
     * Nothing yet.
     *
     * @param keepsRows whether the function needs the rows beside the values
     */
    DistinctValues(Accumulator function, boolean keepsRows, MemoryBound memory) {
        this.function = function;
        this.keepsRows = keepsRows;
        this.memory = memory;
    }

    @Override
    public void add(AttributeValue value, Row row) {
        Row kept = keepsRows ? row : Row.EMPTY;
        if (seen.putIfAbsent(value, kept) == null) {
            refuseTwin(value, false);
            memory.add(HeapSize.of(value) + (keepsRows ? HeapSize.of(row) : 0));
            function.add(value, row);
        }
    }

    /** Does for single values what {@link MixedTypes} does for keys, with less to hold for each group. */
    private void refuseTwin(AttributeValue value, boolean forgets) {
        if (firstType == null) {
            firstType = value.type();
        }
        isMixed |= value.type() != firstType;
        AttributeValue twin = isMixed && memory.execution().checksGroups() ? StoredValue.twin(value) : null;
        if (twin != null && (forgets || seen.containsKey(twin))) {
            throw StoredValue.twins(value, twin);
        }
    }

    boolean has(AttributeValue value) {
        return seen.containsKey(value);
    }

    /** Hands on a value that it has not seen and will not see again, without remembering it. */
    void addOnce(AttributeValue value) {
        refuseTwin(value, true);
        function.add(value, Row.EMPTY);
    }

    @Override
    public AttributeValue state() {
        return AttributeValue.of(List.copyOf(seen.keySet()));
    }

    @Override
    public void merge(AttributeValue state) {
        ((AttributeValue.ListValue) state).elements().forEach(value -> add(value, Row.EMPTY));
    }

    @Override
    public AttributeValue result() {
        return function.result();
    }
}
