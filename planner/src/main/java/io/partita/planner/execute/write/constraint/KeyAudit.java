package io.partita.planner.execute.write.constraint;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.execute.query.memory.MemoryBound;
import io.partita.planner.execute.query.operator.tuples.RowOrder;
import io.partita.planner.execute.query.read.ReadContext;
import io.partita.planner.execute.query.spill.RowSorter;
import io.partita.planner.execute.write.transaction.ItemId;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Truth;
import io.partita.planner.model.expression.Tuple;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Finds the duplicates among rows that no store has, and the orphans of foreign keys to the same rows. For one thread; must be closed. */
public final class KeyAudit implements AutoCloseable {
    private final List<UniqueKey> uniques;
    private final List<Reference> references;
    private final Arguments arguments;
    private final Set<String> attributes = new HashSet<>();

    /** Orders by the rule and the two parts of a value. The rows that have a value come before those that seek it. */
    private final RowSorter sorter;

    public KeyAudit(List<UniqueKey> uniques, List<Reference> references, ReadContext context) {
        this.uniques = uniques;
        this.references = references;
        this.arguments = context.arguments();
        this.sorter = new RowSorter(
                RowOrder.ascending(4),
                Long.MAX_VALUE,
                MemoryBound.spilling(context.execution(), "checking keys", "commit before the definition"));
        for (UniqueKey key : uniques) {
            attributes.addAll(
                    key.constraint() == null
                            ? key.table().primaryKey()
                            : key.parts().attributes());
            key.table().definition().key().attributes().forEach(part -> attributes.add(part.name()));
        }
        references.forEach(reference -> attributes.addAll(reference.key().columns()));
    }

    public void add(Item row) {
        Map<String, AttributeValue> values = new HashMap<>(row.attributes());
        values.keySet().retainAll(attributes);
        Item kept = Item.of(values);
        int rule = 0;
        for (UniqueKey key : uniques) {
            ItemId own = key.place(row);
            if (own != null) {
                add(rule, own.key(), false, kept);
                for (ItemId other : key.otherPlaces(row, arguments)) {
                    add(rule, other.key(), true, kept);
                }
            }
            rule++;
        }
        for (Reference reference : references) {
            for (List<@Nullable AttributeValue> spelling : reference.valuesOfParent(row, arguments)) {
                add(rule, PrimaryKey.of(reference.key().pack(spelling)), false, Item.EMPTY);
            }
            List<@Nullable AttributeValue> sought = reference.valuesOfChild(row);
            if (sought != null) {
                add(rule, PrimaryKey.of(reference.key().pack(sought)), true, kept);
            }
            rule++;
        }
    }

    private void add(int rule, PrimaryKey value, boolean seeks, Item row) {
        sorter.add(
                new AttributeValue[] {AttributeValue.of(rule), value.partition(), value.sort(), AttributeValue.of(seeks)
                },
                new Tuple(new AttributeValue[] {AttributeValue.of(row.attributes())}));
    }

    /** Reports each violation with the name of its rule, after the last row has been added. */
    public void check(BiConsumer<String, QueryException> violations) {
        List<@Nullable AttributeValue> held = List.of();
        Item holder = Item.EMPTY;
        while (sorter.next() instanceof Tuple next) {
            Item row = Item.of(((AttributeValue.MapValue) next.value(0)).entries());
            List<@Nullable AttributeValue> value = Arrays.asList(sorter.keys()).subList(0, 3);
            int rule = ((AttributeValue.NumberValue) value.get(0)).value().intValue();
            boolean seeks = Truth.isTrue(sorter.keys()[3]);
            if (rule < uniques.size()) {
                UniqueKey key = uniques.get(rule);
                if (value.equals(held) && (!seeks || key.times().areEqual(holder, row, arguments))) {
                    violations.accept(key.name(), key.duplicate(row));
                }
            } else if (seeks && !value.equals(held)) {
                Reference reference = references.get(rule - uniques.size());
                violations.accept(reference.key().name(), ConstraintErrors.orphan(reference, row));
            }
            if (!seeks) {
                held = value;
                holder = row;
            }
        }
    }

    @Override
    public void close() {
        sorter.close();
    }
}
