package io.partita.planner.writes.transaction;

import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a definition has made of foreign keys.
 *
 * @param catalog has the tables as the definition has left them
 */
record KeySuccession(Plan.Defining definition, SqlCatalog catalog) {
    /** Returns a check under today's names, or null if its foreign key is gone. */
    @Nullable
    DeferredCheck of(DeferredCheck check) {
        String table = check.child();
        ForeignKey key = check.key();
        for (Plan.ChangingTable change : changes()) {
            if (key != null && change.before().name().equals(table)) {
                table = change.after().name();
                key = successor(change, key);
            }
        }
        if (key == null || !catalog.hasTable(table)) {
            return null;
        }
        SqlTable child = catalog.table(table);
        return child.rules().named(key.name()).orElse(null) instanceof ForeignKey now && now.isEnforced()
                ? check.following(child, now, catalog.table(now.parent()))
                : null;
    }

    /** Reports the former and the new name of each foreign key that the changed tables have kept. */
    void forEachName(BiConsumer<String, String> action) {
        for (Plan.ChangingTable change : changes()) {
            for (ForeignKey key : change.before().rules().all(ForeignKey.class)) {
                ForeignKey next = successor(change, key);
                if (next != null) {
                    action.accept(key.name(), next.name());
                }
            }
        }
    }

    private List<Plan.ChangingTable> changes() {
        return definition
                .steps()
                .filter(Plan.ChangingTable.class::isInstance)
                .map(Plan.ChangingTable.class::cast)
                .toList();
    }

    /** A key is known by its columns and its parent, because a change may give it another name and another id. */
    private static @Nullable ForeignKey successor(Plan.ChangingTable change, ForeignKey key) {
        List<String> columns = key.columns().stream()
                .map(column -> change.keptColumns().getOrDefault(column, column))
                .toList();
        String parent =
                key.parent().equals(change.before().name()) ? change.after().name() : key.parent();
        return TableRules.of(change.after().schema()).all(ForeignKey.class).stream()
                .filter(each -> each.columns().equals(columns) && each.parent().equals(parent))
                .max(Comparator.comparing(each -> each.name().equals(key.name())))
                .orElse(null);
    }
}
