package io.partita.planner.plans.path;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.SessionClock;
import io.partita.planner.catalog.table.Ordering;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.row.IndexBuckets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The columns that order the entries of an ordered table or index: those of its key, and then those of the table's key.
 * An index of buckets has only its own.
 */
public record OrderedKey(AccessTarget target, List<KeyColumn> columns) {
    public OrderedKey {
        columns = List.copyOf(columns);
    }

    /** The key of a target, or nothing if a session cannot read ranges of it. */
    public static Optional<OrderedKey> of(AccessTarget target, boolean isInUtc) {
        if (!Ordering.isOrdered(target.key())) {
            return Optional.empty();
        }
        SqlTable table = target.table();
        Map<String, KeyParts> packed = new HashMap<>(PackedTerms.of(table, target.key()));
        packed.putAll(PackedTerms.of(table, target.tableKey()));
        List<KeyColumn> columns = new ArrayList<>();
        List<KeyAttribute> attributes = IndexBuckets.areIn(target.key())
                ? target.key().sorts()
                : target.key().orderOf(target.tableKey());
        for (KeyAttribute attribute : attributes) {
            KeyParts parts = packed.get(attribute.name());
            if (parts == null) {
                columns.add(KeyColumn.plain(
                        table, attribute, target.key().nullable().contains(attribute.name())));
            } else if (isInUtc || !SessionClock.isReadBy(parts, table::isTimestamp)) {
                columns.addAll(packed(target, attribute, parts));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(new OrderedKey(target, columns));
    }

    private static List<KeyColumn> packed(AccessTarget target, KeyAttribute attribute, KeyParts key) {
        List<KeyColumn> columns = new ArrayList<>();
        int bytes = 0;
        for (KeyPart part : key.parts()) {
            bytes += part.mostBytes();
            boolean isWhole =
                    bytes <= PackedBytes.KEPT_BYTES || target.tableKey().contains(attribute.name());
            boolean holdsInstants = part.column() != null && target.table().holdsInstants(part.column());

            columns.add(new KeyColumn(KeyColumn.compared(part), attribute, true, !isWhole, holdsInstants));
        }
        return columns;
    }

    /** Whether a range is read by a query of each bucket. */
    public boolean hasBuckets() {
        return IndexBuckets.areIn(target.key());
    }

    /** An item's values of the attributes that a range is about, or null if it has no entry. */
    public @Nullable List<AttributeValue> valuesOf(Item item) {
        List<AttributeValue> values = target.key().valuesOf(target.tableKey(), item);
        return values != null && hasBuckets() ? values.subList(1, 2) : values;
    }

    /** The name of the index, or null for the table itself. */
    public @Nullable String index() {
        return target.index() == null ? null : target.name();
    }

    /** How many attributes consist of nothing but the first so many columns. */
    public int attributesWithin(int count) {
        return count < columns.size()
                ? attributesUpTo(count).size() - 1
                : attributesUpTo(count - 1).size();
    }

    /** The attributes of the columns up to one of them. */
    public List<String> attributesUpTo(int last) {
        return columns.subList(0, last + 1).stream()
                .map(column -> column.attribute().name())
                .distinct()
                .toList();
    }
}
