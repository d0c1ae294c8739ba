package io.partita.planner.plans;

import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.Reach;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The table accesses of a plan. Every execution needs them, so they are collected once.
 *
 * @param isSingle whether there is one access of one table, which does not run again for each row of another input
 * @param isSmall whether all accesses go by key, and are expected to read few items
 * @param followsChanges whether the plan waits for the changes of a table without end
 * @param indexes by the name of each table that is read, those of its indexes that are read
 */
public record PlanAccesses(
        List<TableAccess> all,
        boolean isSingle,
        boolean isSmall,
        boolean hasScan,
        boolean followsChanges,
        boolean readsDocuments,
        Map<String, Set<String>> indexes) {
    private static final int FEW_ITEMS = 200;

    public PlanAccesses {
        all = List.copyOf(all);
    }

    /** The accesses at and below a node. */
    public static PlanAccesses of(RowNode root) {
        List<TableAccess> all = RowTree.accesses(root);
        Map<String, Set<String>> indexes = indexes(all);
        return new PlanAccesses(
                all,
                all.size() == 1 && indexes.size() <= 1 && isReadOnce(root),
                areSmall(all),
                all.stream().anyMatch(access -> access.path() instanceof AccessPath.SegmentedScan),
                follows(root),
                readDocuments(all),
                indexes);
    }

    /** The accesses of several queries that read one state. */
    public static PlanAccesses of(List<Plan.Reading> queries) {
        List<TableAccess> all = queries.stream()
                .flatMap(query -> query.accesses().all().stream())
                .toList();
        return new PlanAccesses(
                all,
                false,
                areSmall(all),
                queries.stream().anyMatch(query -> query.accesses().hasScan()),
                queries.stream().anyMatch(query -> query.accesses().followsChanges()),
                readDocuments(all),
                indexes(all));
    }

    private static boolean readDocuments(List<TableAccess> accesses) {
        return accesses.stream()
                .flatMap(access -> access.path().targets().stream())
                .anyMatch(target -> !target.table().isSqlTable());
    }

    private static boolean areSmall(List<TableAccess> accesses) {
        return accesses.stream().allMatch(access -> access.path().reach() == Reach.EQUALITY)
                && accesses.stream()
                                .mapToDouble(access -> access.estimate().items())
                                .sum()
                        <= FEW_ITEMS;
    }

    private static Map<String, Set<String>> indexes(List<TableAccess> accesses) {
        Map<String, Set<String>> indexes = new HashMap<>();
        for (TableAccess access : accesses) {
            for (AccessPath.Target target : access.path().targets()) {
                Set<String> names = indexes.computeIfAbsent(target.table().name(), table -> new HashSet<>());
                if (target.index() != null) {
                    names.add(target.index());
                } else if (target.readsGuards()) {
                    indexes.put(target.table().rules().guards().name(), new HashSet<>());
                }
            }
        }
        return Collections.unmodifiableMap(indexes);
    }

    private static boolean follows(RowNode node) {
        for (RowNode input : RowTree.inputs(node)) {
            if (follows(input)) {
                return true;
            }
        }
        return node instanceof RowNode.Changes changes && changes.source().follows();
    }

    private static boolean isReadOnce(RowNode node) {
        for (RowNode input : RowTree.inputs(node)) {
            if (!isReadOnce(input)) {
                return false;
            }
        }
        return !(node instanceof RowNode.LookupJoin || node instanceof RowNode.WithSubqueries);
    }
}
