package io.partita.planner.writes.schema.change;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads an index, and compares each entry with its neighbour. Entries with NULL in a column are left out. */
record IndexScan(ChangeContext context, ChangeLease lease, IndexDefinition index) {

    /** Packing at most doubles a value, so a key up to this size fits a guard. */
    private static final int SHORT_BYTES = 400;

    /**
     * What a page has.
     *
     * @param firsts the first entry of each key
     * @param seconds for each key that has several entries, one of the later ones
     */
    record Neighbours(List<Item> firsts, List<Item> seconds, boolean hasLongKey) {}

    /** Passes on the pages until the visitor returns false. Returns whether it never has. */
    boolean allMatch(Predicate<Neighbours> visitor) {
        return new SegmentScan<>(context, lease, index.name(), this::compare).allMatch(visitor);
    }

    private Neighbours compare(@Nullable Item last, List<Item> page) {
        List<Item> firsts = new ArrayList<>();
        List<Item> seconds = new ArrayList<>();
        List<KeySchema.KeyAttribute> attributes = index.key().attributes();
        @Nullable
        AttributeValue[] before = attributes.stream()
                .map(each -> last == null ? null : last.get(each.name()))
                .toArray(AttributeValue[]::new);
        boolean wasNew = true;
        boolean hasLongKey = false;
        for (Item entry : page) {
            boolean isNew = false;
            int bytes = 0;
            for (int i = 0; i < before.length; i++) {
                AttributeValue value = entry.get(attributes.get(i).name());
                isNew |= !value.equals(before[i]);
                before[i] = value;
                bytes += entry.sizeBytes() > SHORT_BYTES ? ItemSize.of(value) : 0;
            }
            if (isNew || wasNew) {
                (isNew ? firsts : seconds).add(entry);
            }
            wasNew = isNew;
            hasLongKey |= bytes > SHORT_BYTES;
        }
        return new Neighbours(firsts, seconds, hasLongKey);
    }
}
