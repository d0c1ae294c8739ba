package io.partita.planner.model.plan;

import io.partita.planner.model.path.AccessPath;
import java.util.List;

/**
 * The table accesses of a plan. Every execution needs them, so they are collected once.
 *
 * @param isSingle whether there is one access, which does not run again for each row of another input
 */
public record PlanAccesses(List<TableAccess> all, boolean isSingle, boolean hasScan) {
    public PlanAccesses {
        all = List.copyOf(all);
    }

    /** The accesses at and below a node. */
    public static PlanAccesses of(RowNode root) {
        List<TableAccess> all = RowTree.accesses(root);
        return new PlanAccesses(
                all,
                all.size() == 1 && isReadOnce(root),
                all.stream().anyMatch(access -> access.path() instanceof AccessPath.SegmentedScan));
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
