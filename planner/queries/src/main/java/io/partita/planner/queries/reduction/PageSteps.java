package io.partita.planner.queries.reduction;

import io.partita.engine.api.item.ItemShape;
import io.partita.planner.plans.JoinKey;
import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.operator.joins.JoinTable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table access and the nodes above it that work on one of its pages at a time.
 *
 * @param nodes from the lowest one up, without the access
 */
record PageSteps(RowNode.Access leaf, List<RowNode> nodes) {

    /**
     * The nodes down from one, or null if they need more than a page at a time.
     *
     * @param joins tests whether a join may be among them, with the table to its left
     */
    static @Nullable PageSteps of(RowNode node, Predicate<RowNode.HashJoin> joins) {
        Deque<RowNode> nodes = new ArrayDeque<>();
        RowNode below = node;
        while (below != null && !(below instanceof RowNode.Access)) {
            nodes.push(below);
            below = below instanceof RowNode.HashJoin join && joins.test(join) ? join.left() : input(below);
        }
        return below == null ? null : new PageSteps((RowNode.Access) below, List.copyOf(nodes));
    }

    private static @Nullable RowNode input(RowNode node) {
        if (node instanceof RowNode.Compute compute) {
            return compute.input();
        } else if (node instanceof RowNode.Project project) {
            return project.input();
        }
        return node instanceof RowNode.Qualify qualify ? qualify.input() : null;
    }

    /** Whether any thread may evaluate all their scalars, and their rows are narrow enough for a result. */
    boolean arePortable() {
        return nodes.stream().allMatch(node -> {
            if (node instanceof RowNode.HashJoin join) {
                return join.leftWidth() + join.rightWidth() <= ItemShape.MAX_NAMES
                        && Stream.concat(join.keys().stream().map(JoinKey::left), Stream.ofNullable(join.condition()))
                                .allMatch(PortableFunctions::isPortable);
            }
            PagePlan.RowStep step = step(node, Map.of());
            return step.width() <= ItemShape.MAX_NAMES
                    && step.scalars().stream().allMatch(PortableFunctions::isPortable);
        });
    }

    List<PagePlan.RowStep> steps(Map<RowNode.HashJoin, JoinTable> tables) {
        return nodes.stream().map(node -> step(node, tables)).toList();
    }

    private static PagePlan.RowStep step(RowNode node, Map<RowNode.HashJoin, JoinTable> tables) {
        if (node instanceof RowNode.Compute compute) {
            return new PagePlan.Computing(compute.outputs());
        } else if (node instanceof RowNode.Project project) {
            return new PagePlan.Computing(project.outputs());
        } else if (node instanceof RowNode.HashJoin join) {
            return new PagePlan.Joining(Objects.requireNonNull(tables.get(join)));
        }
        return new PagePlan.Keeping(((RowNode.Qualify) node).predicate());
    }
}
