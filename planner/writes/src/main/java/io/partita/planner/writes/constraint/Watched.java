package io.partita.planner.writes.constraint;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.gate.GatedTables;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.MixedTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.values.predicate.AttributePaths;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns of a table on which its constraints and hidden attributes depend. */
final class Watched {
    /** Each execution of a write asks, and the answer follows from its plan. Plans are compared by identity. */
    private static final Cache<WritePlan, Needs> NEEDS =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

    private record Needs(boolean keepsRules, boolean comparesNewKeys) {}

    private Watched() {}

    private static Needs needs(WritePlan write) {
        return NEEDS.get(write, plan -> new Needs(touchesRules(plan), comparesNewKeys(plan)));
    }

    /** The sets of columns that each count together. */
    private static Stream<Set<String>> groups(SqlTable table) {
        return table
                .kept()
                .derived(Watched.class, any -> true, () -> findGroups(table).toList())
                .stream();
    }

    private static Stream<Set<String>> findGroups(SqlTable table) {
        RowRules rules = table.rowRules();
        return Stream.of(
                        Stream.ofNullable(table.entity())
                                .map(entity -> Stream.concat(entity.inputs().stream(), entity.keys().stream())
                                        .collect(Collectors.toSet())),
                        rules.packed().values().stream().map(KeyParts::attributes),
                        rules.uniques().values().stream().map(KeyParts::attributes),
                        rules.generated().keySet().stream().map(column -> withInputs(rules, column)),
                        rules.checks().values().stream()
                                .map(condition ->
                                        AttributePaths.of(List.of(condition)).attributes()),
                        table.rules().all(TableConstraint.ForeignKey.class).stream()
                                .filter(TableConstraint::isEnforced)
                                .map(key -> Set.copyOf(key.columns())))
                .flatMap(Function.identity());
    }

    private static Set<String> withInputs(RowRules rules, String generated) {
        return Stream.concat(
                        Stream.of(generated),
                        AttributePaths.of(List.of(rules.generated().get(generated))).attributes().stream())
                .collect(Collectors.toSet());
    }

    /** Some attributes, and the generated columns that change with them. */
    private static Set<String> withGenerated(SqlTable table, Set<String> attributes) {
        RowRules rules = table.rowRules();
        return rules.generated().isEmpty()
                ? attributes
                : Stream.concat(
                                attributes.stream(),
                                rules.generated().keySet().stream()
                                        .filter(column -> !Collections.disjoint(withInputs(rules, column), attributes)))
                        .collect(Collectors.toSet());
    }

    static Set<String> columns(SqlTable table) {
        return groups(table).flatMap(Set::stream).collect(Collectors.toSet());
    }

    /** The columns that count together with one of some attributes. */
    static Set<String> beside(SqlTable table, Set<String> assigned) {
        Set<String> attributes = withGenerated(table, assigned);
        Set<String> together = groups(table)
                .filter(group -> !Collections.disjoint(group, attributes))
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
        // A change may be giving the rows a hidden attribute, which an update then writes too.
        return together.isEmpty() || table.rules().change() == null
                ? together
                : Stream.concat(columns(table).stream(), table.rules().packed().keySet().stream())
                        .collect(Collectors.toSet());
    }

    static Set<String> assigned(Update update) {
        return update.actions().stream()
                .map(action -> action.path().attribute())
                .collect(Collectors.toSet());
    }

    /** Whether a write needs more than its own requests. A new row gets its hidden attributes and its checks without a transaction. */
    static boolean concerns(WritePlan write) {
        Needs needs = needs(write);
        return needs.keepsRules() || needs.comparesNewKeys();
    }

    private static boolean comparesNewKeys(WritePlan write) {
        return write instanceof WritePlan.Steps steps
                ? steps.steps().stream().anyMatch(Watched::comparesNewKeys)
                : write.inserts() && comparesTimes(write);
    }

    /** Whether it needs them for more than the other spellings of its keys. */
    static boolean keepsRules(WritePlan write) {
        return needs(write).keepsRules();
    }

    private static boolean touchesRules(WritePlan write) {
        SqlTable table = write.table();
        if (write instanceof WritePlan.Steps steps) {
            return steps.steps().stream().anyMatch(Watched::touchesRules);
        }
        Set<String> assigned = write.assigned();
        boolean isAssigned = movesRows(write)
                || checksColumns(write)
                || (!assigned.isEmpty() && !beside(table, assigned).isEmpty());
        if (write.inserts()) {
            return isAssigned || table.rules().needGuards();
        }
        return assigned.isEmpty()
                ? table.rules().needGuards() || !table.rules().referrers().isEmpty()
                : isAssigned;
    }

    /** Whether a row may take a key or value that another row of the statement gives up, or be related to it by foreign keys. */
    static boolean relatesRows(WritePlan write) {
        SqlTable table = write.table();
        TableRules rules = table.rules();
        Set<String> assigned = withGenerated(table, write.assigned());
        Collection<KeyParts> uniques = table.rowRules().uniques().values();
        if (movesRows(write)
                || uniques.stream().anyMatch(key -> !Collections.disjoint(key.attributes(), assigned))
                || rules.all(TableConstraint.ForeignKey.class).stream()
                        .anyMatch(key -> key.isEnforced() && key.parent().equals(table.name()))) {
            return true;
        } else if (write instanceof WritePlan.Steps) {
            return rules.needGuards() || !rules.referrers().isEmpty();
        } else if ((write instanceof WritePlan.PutEach each ? each.put() : write) instanceof WritePlan.Put put) {
            // A later row with the same key may replace the value that breaks a constraint.
            return rules.needGuards() && (put.conflict() == WritePlan.Conflict.REPLACE || put.update() != null);
        }
        return assigned.isEmpty() && !rules.referrers().isEmpty();
    }

    /** Whether a new key has to be looked for in other spellings. PartiQL has no rules of columns, and compares text. */
    static boolean comparesTimes(WritePlan write) {
        return (MixedTimes.areInKeyOf(write.table()) || write.table().hasSeveralKeys())
                && !(write instanceof WritePlan.Put put && put.columns() == null);
    }

    /** Whether an update assigns values as they come, as PartiQL does, although its table has {@code constraints = 'always'}. */
    static boolean checksColumns(WritePlan write) {
        if (!GatedTables.isStrict(write.table().definition())) {
            return false;
        }
        List<WritePlan.Assignment> assignments = write instanceof WritePlan.Update one
                ? one.assignments()
                : write instanceof WritePlan.UpdateEach each ? each.assignments() : List.of();
        return assignments.stream()
                .anyMatch(assignment -> !(assignment instanceof WritePlan.SetTo set) || set.column() == null);
    }

    static boolean movesRows(WritePlan write) {
        Set<String> assigned = write.assigned();
        return !assigned.isEmpty() && TableKeys.placing(write.table()).stream().anyMatch(assigned::contains);
    }
}
