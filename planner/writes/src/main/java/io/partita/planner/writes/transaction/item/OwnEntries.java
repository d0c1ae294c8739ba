package io.partita.planner.writes.transaction.item;

import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The items of a transaction as a read of the table or of one of its indexes finds them. */
public final class OwnEntries {
    private final TableDefinition table;
    private final @Nullable IndexDefinition index;
    private final Collection<TrackedItem> written;

    /**
     * Entries of a table.
     *
     * @param index null for the table itself
     * @param written the items of the table that the transaction has written
     */
    public OwnEntries(TableDefinition table, @Nullable IndexDefinition index, Collection<TrackedItem> written) {
        this.table = table;
        this.index = index;
        this.written = written;
    }

    private KeySchema key() {
        return index == null ? table.key() : index.key();
    }

    /** The names of all key attributes, of the table and of the index. */
    public Set<String> keyNames() {
        Set<String> names = names(table.key());
        names.addAll(names(key()));
        return names;
    }

    public static Set<String> names(KeySchema schema) {
        return schema.attributes().stream().map(KeyAttribute::name).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The order in which a query reads. */
    public Comparator<Item> order(boolean ascending) {
        Comparator<Item> order = (unused, unusedOther) -> 0;
        for (KeyAttribute sort : key().sorts()) {
            order = order.thenComparing(item -> value(item, sort), Values::compare);
        }
        return ascending ? order : order.reversed();
    }

    /** The order in which a range is read. */
    public Comparator<Item> order(OrderedRange range) {
        Comparator<Item> order = Comparator.comparing(
                item -> Objects.requireNonNull(key().valuesOf(table.key(), item)), OrderedRange::compare);
        return range.ascending() ? order : order.reversed();
    }

    private static AttributeValue value(Item item, KeyAttribute attribute) {
        return Objects.requireNonNull(item.get(attribute.name()), "an entry without its key");
    }

    /** All of them, in no order. */
    public List<Item> all(Projection projection) {
        return written.stream()
                .map(TrackedItem::after)
                .filter(Objects::nonNull)
                .filter(this::isEntry)
                .map(item -> entry(item, projection))
                .toList();
    }

    /** Those that a query finds, in its order. */
    public List<Item> matching(KeyCondition condition, boolean ascending, Projection projection) {
        return all(projection).stream()
                .filter(item -> condition.matches(key(), item))
                .sorted(order(ascending))
                .toList();
    }

    /** Those within a range, in its order. */
    public List<Item> within(OrderedRange range, Projection projection) {
        return written.stream()
                .map(TrackedItem::after)
                .filter(Objects::nonNull)
                .filter(item -> Optional.ofNullable(key().valuesOf(table.key(), item))
                        .filter(range::contains)
                        .isPresent())
                .map(item -> entry(item, projection))
                .sorted(order(range))
                .toList();
    }

    /** An index has no entry for an item that lacks a part of its key. */
    private boolean isEntry(Item item) {
        return key().attributes().stream().allMatch(attribute -> item.get(attribute.name()) != null);
    }

    /** What the read can see of the item: a local index fetches what it does not hold if that is asked for by name. */
    private Item entry(Item item, Projection projection) {
        if (index == null
                || index.projection().kind() == IndexProjection.Kind.ALL
                || (!index.isGlobal() && (projection.whole() || !projection.isAll()))) {
            return item;
        }
        Set<String> held = keyNames();
        held.addAll(index.projection().included());
        return Projection.of(held.stream().map(Path::of).toList()).apply(item);
    }
}
