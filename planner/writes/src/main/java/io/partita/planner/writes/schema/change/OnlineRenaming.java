package io.partita.planner.writes.schema.change;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.constraint.PendingChange.Steps;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowRewrite;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Renames columns of a large table with one conversion, in which its indexes and guards stay as they are. That needs new names which no row
 * has yet. So it reserves them first, and looks for them while the writers go on. For one execution.
 */
final class OnlineRenaming {

    private final ChangeContext context;
    private final Settling settling;
    private final Plan.ChangingTable plan;
    private final SqlTable before;
    private final TableDefinition after;
    private final Conversion conversion;

    OnlineRenaming(Settling settling, Plan.ChangingTable plan, TableDefinition after) {
        this.context = settling.context();
        this.settling = settling;
        this.plan = plan;
        this.before = plan.before();
        this.after = after;
        this.conversion = Conversion.reversing(plan.rows().renamed());
    }

    /** Returns false, with the table as it was, if the rows have to be rewritten instead. */
    boolean tryRun(Runnable whenHeld) {
        if (!context.worksOnline(before) || !onlyRenames() || conversion.breaksStreamOf(before.definition())) {
            return false;
        }

        ChangeLease lease = new ChangeLease(context, before, true);
        new ChangeOutcome(settling).run(lease, before.name(), () -> run(lease, whenHeld));
        if (lease.stage() != ChangeLease.Stage.COMMITTED) {
            return false;
        }
        RowRoom.reportLate(context, context.imagine(after, before.description().created()), conversion);
        return true;
    }

    private boolean onlyRenames() {
        Map<String, String> renamed = plan.rows().renamed();
        Set<String> freed = new HashSet<>(renamed.values());
        freed.removeAll(renamed.keySet());
        TableRules rules = TableRules.of(after.schema());
        TableDefinition converted = conversion.apply(before.definition());
        return !renamed.isEmpty()
                && plan.rows()
                        .equals(new RowRewrite(renamed, Map.of(), Map.of(), null, freed, Set.of(), Set.of(), Set.of()))
                && after.name().equals(before.name())
                && rules.packed().keySet().equals(before.rules().packed().keySet())
                && identities(rules).equals(identities(before.rules()))
                && converted.key().equals(after.key())
                && Set.copyOf(converted.indexes()).equals(Set.copyOf(after.indexes()));
    }

    /** The binder gives a unique constraint a new id only because it expects to build its index again. */
    private static List<List<Object>> identities(TableRules rules) {
        return rules.constraints().stream()
                .map(each -> List.<Object>of(
                        each.name(),
                        each.isEnforced(),
                        each instanceof TableConstraint.Unique unique ? unique.isUnindexed() : each.id()))
                .toList();
    }

    private TableSchema schemaWithFormerIds() {
        TableRules rules = TableRules.of(after.schema());
        return rules.withConstraints(
                        rules.constraints().stream()
                                .map(each -> each.with(
                                        each.name(),
                                        before.rules()
                                                .named(each.name())
                                                .orElseThrow()
                                                .id()))
                                .toList(),
                        rules.lastId())
                .in(after.schema());
    }

    private void run(ChangeLease lease, Runnable whenHeld) {
        Steps undoing =
                Steps.undoing(List.of(), false, List.of(), before.definition().schema());
        List<String> names = new ArrayList<>(conversion.renamed().values());
        before.definition().columns().forEach(column -> names.remove(column.name()));
        if (!lease.reserve(names, undoing)) {
            return;
        }
        try {
            if (areUnused(names, lease)) {
                context.writers().await(OpenWriters.locks(before, before.rules()), lease::keep);
                lease.hold(undoing);
                IndexWork.requireSame(before, lease.table());
                whenHeld.run();
                TableSchema schema = schemaWithFormerIds();
                lease.convert(conversion, Steps.following(plan.followers(), schema), schema, true);
            }
        } catch (QueryException | StoreException failure) {
            settling.completion().undo(lease, () -> undoing, failure);
            throw failure;
        }
        settling.completion().complete(lease);
    }

    private boolean areUnused(List<String> names, ChangeLease lease) {
        if (conversion.growth() > 0) {
            // No condition of the store tests whether a row has room for longer names.
            return !context.hasPage(before, null, lease, rows -> {
                conversion.overflowing(rows).findFirst().ifPresent(row -> {
                    throw RowRoom.lacking(before, row);
                });
                return rows.stream().anyMatch(row -> names.stream().anyMatch(name -> row.get(name) != null));
            });
        }
        List<Condition> tests = names.stream()
                .<Condition>map(name -> new Condition.Exists(Path.of(name)))
                .toList();
        return tests.isEmpty()
                || !context.hasPage(
                        before,
                        tests.size() == 1 ? tests.get(0) : new Condition.Or(tests),
                        lease,
                        rows -> !rows.isEmpty());
    }
}
