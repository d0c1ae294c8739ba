package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.queries.column.BatchScalars;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The groups of a page, in the place of a tuple for each. It passes through the store as an item, whose one attribute is made only if it travels. */
public record PageGroups(VectorGroups groups) implements Item {

    private static final String PACKED = "groups";

    /** Whether an item is one, or was one in another process. */
    public static boolean standsFor(Item item) {
        return item instanceof PageGroups || item.get(PACKED) != null;
    }

    /** The groups of such an item. */
    public static PageGroups of(
            Item item, List<Scalar> keys, List<AggregateCall> calls, Arguments arguments, MemoryBound memory) {
        if (item instanceof PageGroups own) {
            return own;
        }
        List<Scalar> columns = IntStream.range(0, keys.size())
                .mapToObj(key -> keys.get(key).isConstant() ? keys.get(key) : new Scalar.Column(key))
                .toList();
        VectorGroups groups = new VectorGroups(columns, calls, BatchScalars.ofTuples(keys.size(), arguments), memory);
        groups.unpack(((ListValue) Objects.requireNonNull(item.get(PACKED))).elements());
        return new PageGroups(groups);
    }

    @Override
    public @Nullable AttributeValue get(String name) {
        return name.equals(PACKED) ? groups.packed() : null;
    }

    @Override
    public ShapedItem select(ItemShape wanted) {
        return wanted.read(this);
    }

    @Override
    public Map<String, AttributeValue> attributes() {
        return Map.of(PACKED, groups.packed());
    }

    /** A page does not go on in another partition after large results. */
    @Override
    public int sizeBytes() {
        return Math.toIntExact(groups.heapBytes() / 16);
    }
}
