package io.partita.planner.writes.constraint;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Children;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds children in a server, for a client that may not read the schema of their table. */
record ChildSearch(CurrentItems items, Arguments arguments) {

    /** An answer lists so many children of one foreign key. */
    private static final int MOST_LISTED = 1_000;

    /** @param key empty for no row */
    Children find(SqlTable child, SqlTable parent, Item key) {
        List<ForeignKey> keys = child.rules().all(ForeignKey.class).stream()
                .filter(each -> each.parent().equals(parent.name()))
                .toList();
        Item row = key.attributes().isEmpty()
                ? null
                : items.read(new ItemId(
                        parent.name(), KeyValues.of(parent.definition().key(), key)));
        Map<String, List<Item>> rows = new HashMap<>();
        keys.stream()
                .filter(each -> row != null && each.isEnforced())
                .forEach(each -> rows.put(each.name(), children(Reference.of(child, each, parent), row)));
        return new Children(
                TableRules.NONE
                        .withConstraints(List.copyOf(keys), 0)
                        .in(TableSchema.EMPTY)
                        .rules(),
                rows);
    }

    private List<Item> children(Reference reference, Item parent) {
        List<String> shown = new ArrayList<>(reference.key().columns());
        reference.child().definition().key().attributes().forEach(attribute -> shown.add(attribute.name()));
        List<Item> found = new ArrayList<>();
        new ReferenceChecks(items, arguments, 0).forEachChild(reference, parent, id -> {
            found.add(found.size() < MOST_LISTED ? Reference.renamed(items.read(id), shown, shown) : Item.EMPTY);
            return found.size() <= MOST_LISTED;
        });
        return found;
    }
}
