package io.partita.planner.writes.schema.change;

import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowRewrite;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Decides which NOT VALID constraints a conversion checks. A dump adds all checks and foreign keys in that way, so a constraint is spared only if
 * a row breaks it already.
 */
record UnvalidatedRules(ChangeContext context) {
    /** Returns those on the converted columns that all rows keep now. Writers keep them too, so the table need not be held. */
    Set<String> keptSoFar(Plan.ChangingTable plan) {
        TableRules after = TableRules.of(plan.after().schema());
        SqlTable before = plan.before();
        Set<String> kept = after.constraints().stream()
                .filter(each -> each.isEnforced()
                        && after.declarations().notes().unvalidated().contains(each.name())
                        && before.rules().named(each.name()).isPresent()
                        && columns(each).stream().anyMatch(plan.rows().computed()::containsKey))
                .map(TableConstraint::name)
                .collect(Collectors.toCollection(HashSet::new));
        if (!kept.isEmpty()) {
            try (ChangeLease none = new ChangeLease(context, before, false)) {
                RowAudit audit = new RowAudit(
                        context,
                        none,
                        before,
                        List.of(),
                        RowRewrite.NONE.checking(kept),
                        (rule, violation) -> kept.remove(rule));
                context.forEachPage(before, "checking " + before.name(), none, audit::accept);
                audit.checkParents(before, UnaryOperator.identity());
            }
        }
        return kept;
    }

    private static Collection<String> columns(TableConstraint constraint) {
        if (constraint instanceof TableConstraint.Check check) {
            return RuleText.columns(check.condition());
        }
        return constraint instanceof TableConstraint.ForeignKey key ? key.columns() : List.of();
    }
}
