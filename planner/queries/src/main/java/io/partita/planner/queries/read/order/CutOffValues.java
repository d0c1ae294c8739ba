package io.partita.planner.queries.read.order;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.KeyColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps back the horizon of a range while its entries have a packed key that is cut off. Such entries are in no order
 * among those with the same beginning, so the horizon stays that of the entry before them.
 */
final class CutOffValues {
    private final AccessPath.KeyRange path;
    private List<@Nullable AttributeValue> beginning = List.of();
    private @Nullable AttributeValue[] before = {};
    private @Nullable AttributeValue[] latest = {};

    CutOffValues(AccessPath.KeyRange path) {
        this.path = path;
    }

    /** Takes the next entry with its own horizon. Returns the horizon that holds instead, or null if the entry is whole. */
    @Nullable
    AttributeValue @Nullable [] keptBack(Item entry, @Nullable AttributeValue[] horizon) {
        if (path.order().cutOff().isEmpty()) {
            return null;
        }
        List<@Nullable AttributeValue> own = beginning(entry);
        before = own.equals(beginning) ? before : latest;
        beginning = own;
        latest = horizon;
        return own.isEmpty() ? null : before;
    }

    /** The key attributes up to the place where one is cut off; none if they are whole. */
    private List<@Nullable AttributeValue> beginning(Item entry) {
        List<@Nullable AttributeValue> values = new ArrayList<>();
        for (KeyColumn column : path.key().columns()) {
            String attribute = column.attribute().name();
            AttributeValue value = entry.get(attribute);
            if (path.order().cutOff().contains(attribute)
                    && value instanceof AttributeValue.BinaryValue packed
                    && packed.bytes().length > PackedBytes.KEPT_BYTES) {
                values.add(AttributeValue.of(Arrays.copyOf(packed.bytes(), PackedBytes.KEPT_BYTES)));
                return values;
            }
            values.add(value);
        }
        return List.of();
    }
}
