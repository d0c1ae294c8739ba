package io.partita.planner.writes.schema.change;

import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.SchemaAttempts;
import io.partita.planner.catalog.constraint.PendingChange.Follower;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes the records of the tables at the other ends of foreign keys. Each change can be made a second time. */
record RelatedTables(ChangeContext context, Settling settling) {

    /** The other tables that some rules refer to. */
    static Set<String> parents(TableRules rules, String own) {
        return rules.all(ForeignKey.class).stream()
                .map(ForeignKey::parent)
                .filter(parent -> !parent.equals(own))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Tells parents of a child. That outdates the plans of all their writers, which then wait for the child's change. */
    void announce(ChangeLease lease, String child, Set<String> parents) {
        Duration delay = Duration.ZERO;
        for (String parent : parents) {
            Duration ofParent = change(lease, parent, rules -> withChild(rules, child));
            delay = Collections.max(List.of(delay, ofParent));
        }
        lease.outlast(delay);
    }

    /** The rules of a parent with a further child, and without those that are gone. */
    TableRules withChild(TableRules rules, String child) {
        TableRules living = rules;
        for (String other : rules.referrers()) {
            living = other.equals(child) || exists(other) ? living : living.notReferredToBy(other);
        }
        return living.referredToBy(child);
    }

    private boolean exists(String table) {
        return context.describe(table) != null || context.describe(SystemTable.NEXT + table) != null;
    }

    void withdraw(Fence fence, String child, Set<String> parents) {
        parents.forEach(parent -> change(fence, parent, rules -> rules.notReferredToBy(child)));
    }

    void follow(Fence fence, List<Follower> followers) {
        for (Follower follower : followers) {
            change(
                    fence,
                    follower.table(),
                    rules -> rules.withConstraints(
                            rules.constraints().stream()
                                    .flatMap(constraint -> !(constraint instanceof ForeignKey key)
                                                    || !key.name().equals(follower.constraint())
                                            ? Stream.of(constraint)
                                            : follower.parent() == null
                                                    ? Stream.empty()
                                                    : Stream.<TableConstraint>of(
                                                            key.to(follower.parent(), follower.referenced())))
                                    .toList(),
                            rules.lastId()));
        }
    }

    /** Returns for how long other clients may go on writing by the former rules. */
    private Duration change(Fence fence, String name, UnaryOperator<TableRules> change) {
        return SchemaAttempts.repeat(() -> {
            SqlTable table = settling.idle(name, TableIntent.DEFINE);
            TableRules rules = table == null
                    ? TableRules.NONE
                    : TableRules.of(table.definition().schema());
            TableRules changed = table == null ? rules : change.apply(rules);
            return changed.equals(rules)
                    ? Duration.ZERO
                    : fence.around(() -> context.alter(
                                    table, name, changed.in(table.definition().schema())))
                            .schemaStatus()
                            .fence()
                            .delay();
        });
    }
}
