package io.partita.planner.binder.definition;

import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.definition.index.IndexLayout;
import io.partita.planner.binder.definition.option.OrderedOption;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.definition.sketch.TableSketch.KeyOrder;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.TableTies;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.Ordering;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.values.row.IndexBuckets;
import io.partita.planner.values.session.Execution;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The option {@code ordered} of a table, and the index that orders its primary key where the table itself cannot. */
record TableOrdering(TableSketch sketch, IndexAlterations indexes) {

    /** Takes the option. Where the store has ordered keys, it also converts the global indexes. */
    void set(OrderedOption option) {
        sketch.keyOrder = option.value() ? possibleOrder(option.position()) : KeyOrder.NONE;
        sketch.options.compute(Ordering.DECLINED_TAG, (tag, old) -> option.value() ? null : "true");
        if (sketch.storeOrdersKeys()) {
            for (IndexDefinition index : List.copyOf(sketch.indexes)) {
                if (index.isGlobal()
                        && !index.name().endsWith(TableKeys.SIBLING)
                        && !index.name().equals(Ordering.KEY_INDEX)) {
                    indexes.order(index, option);
                }
            }
        }
    }

    private KeyOrder possibleOrder(Position position) {
        if (sketch.storeOrdersKeys()) {
            Optional<String> tie =
                    sketch.before == null || sketch.before.definition().key().ordered() ? Optional.empty() : tie();
            tie.ifPresent(this::warnOfIndex);
            return tie.isPresent() ? KeyOrder.INDEX : KeyOrder.STORE;
        } else if (!sketch.isSqlTable()) {
            throw IndexLayout.withoutBuckets(position);
        } else if (sketch.key.isEmpty()) {
            throw Refusal.invalid(
                    "the table " + sketch.name
                            + " has no primary key to order; declare one, or use CREATE INDEX … WITH (ordered = true)",
                    position);
        }
        return KeyOrder.BUCKETS;
    }

    private Optional<String> tie() {
        SqlCatalog catalog = sketch.binding.catalog();
        return TableTies.first(catalog, sketch.before)
                .or(() -> catalog.hasResourcePolicy(sketch.before.name())
                        ? Optional.of("a resource policy")
                        : Optional.empty());
    }

    private void warnOfIndex(String tie) {
        sketch.binding
                .warnings()
                .add(new Execution.Warning(
                        Execution.Warning.ORDERED_BY_INDEX,
                        "table \"" + sketch.name + "\" has " + tie + ", so its rows stay in place, and the index "
                                + Ordering.KEY_INDEX
                                + " orders its key; to save that index, repeat the statement without " + tie));
    }

    /** Adds, replaces or drops the index of the primary key, so that it fits the finished sketch. */
    void serve(KeySchema key, Position position) {
        IndexLayout layout = new IndexLayout(sketch);
        List<String> parts = sketch.key.stream().map(RuleText::ofName).toList();
        boolean wantsBuckets = sketch.keyOrder == KeyOrder.BUCKETS && !parts.isEmpty();
        Predicate<IndexDefinition> fits = index -> IndexBuckets.areIn(index.key())
                ? wantsBuckets && layout.declarationOf(index).parts().equals(parts)
                : sketch.keyOrder == KeyOrder.INDEX && index.key().equals(key.inOrder());
        sketch.indexes.removeIf(index -> index.name().equals(Ordering.KEY_INDEX) && !fits.test(index));
        if (sketch.indexes.stream().anyMatch(Ordering::isKeyIndex)) {
            return;
        }
        if (wantsBuckets) {
            layout.add(new IndexLayout.Declared(Ordering.KEY_INDEX, parts, null, IndexProjection.ALL), true, position);
        } else if (sketch.keyOrder == KeyOrder.INDEX) {
            sketch.indexes.add(new IndexDefinition(
                    Ordering.KEY_INDEX, IndexDefinition.Scope.GLOBAL, key.inOrder(), IndexProjection.ALL));
        }
    }
}
