package io.partita.planner.optimizer.algebra;

import io.partita.planner.optimizer.algebra.decorrelation.Decorrelation;
import io.partita.planner.optimizer.algebra.node.ComputedRel;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.limit.PlanningWork;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;

/** Keeps the relational trees of one plan so small that Calcite's copies fit into the heap, and its recursions into the stack. */
final class TreeBounds {
    private static final int PART_BYTES = 768;
    private static final int NODE_PARTS = 8;
    private static final int MOST_COLUMNS = 10_000;
    private static final int MOST_LEVELS = 750;

    /** Calcite merges projections, so that their expressions stand on each other. From this height on, it must not. */
    private static final int MOST_MERGED_HEIGHT = 300;

    /** A subquery that becomes a join weighs at least this, and all of a plan together at most a hundred times as much. */
    private static final int SUBQUERY_PARTS = 200;

    private static final int MOST_JOINED_PARTS = 100 * SUBQUERY_PARTS;

    private final PlanningWork work = new PlanningWork(PART_BYTES);
    private final IdentityHashMap<RelNode, Measure> measures = new IdentityHashMap<>();
    private int openSubqueries;
    private double joinedParts;

    /** @param height that the expressions of a subtree have at most if they are merged */
    private record Measure(long parts, int levels, int height) {}

    /** Counts one node of an expression. */
    void addExpression() {
        work.add(1);
    }

    /**
     * Counts the new nodes of a tree, and returns the tree to build on.
     *
     * @throws QueryException TOO_COMPLEX
     */
    RelNode add(RelNode tree) {
        return measure(tree).height() > MOST_MERGED_HEIGHT ? new ComputedRel(tree) : tree;
    }

    /** Counts further uses of a tree. */
    void repeat(RelNode tree, int times) {
        work.add(times * measure(tree).parts());
    }

    /**
     * Builds a subquery that is to become a join. Each such subquery around it may double it, as that of NOT IN does.
     *
     * @throws QueryException NOT_SUPPORTED_YET if the subqueries of the plan have to be executed row by row
     */
    RelNode joined(Supplier<RelNode> subquery) {
        openSubqueries++;
        RelNode tree = subquery.get();
        openSubqueries--;
        joinedParts += Math.pow(2, openSubqueries)
                * Math.max(SUBQUERY_PARTS, measure(tree).parts());
        if (joinedParts > MOST_JOINED_PARTS) {
            throw Decorrelation.tooLarge();
        }
        return tree;
    }

    private Measure measure(RelNode node) {
        Measure known = measures.get(node);
        if (known != null) {
            return known;
        }
        int width = node.getRowType().getFieldCount();
        long parts = (long) NODE_PARTS + width;
        work.add(parts);
        int levels = 0;
        int height = 0;
        for (RelNode input : node.getInputs()) {
            Measure below = measure(input);
            parts += below.parts();
            levels = Math.max(levels, below.levels());
            height = Math.max(height, below.height());
        }
        if (width > MOST_COLUMNS || levels >= MOST_LEVELS) {
            throw new QueryException(
                    QueryErrorCode.TOO_COMPLEX,
                    "the plan would have more than "
                            + (width > MOST_COLUMNS
                                    ? MOST_COLUMNS + " columns in one step"
                                    : MOST_LEVELS + " steps that build on one another")
                            + "; split the statement");
        }
        if (node instanceof Project project) {
            parts +=
                    project.getProjects().stream().mapToLong(RexNode::nodeCount).sum();
            height += height(project.getProjects());
        }
        Measure measure = new Measure(parts, levels + 1, node instanceof ComputedRel ? 0 : height);
        measures.put(node, measure);
        return measure;
    }

    private static int height(List<RexNode> expressions) {
        int height = 0;
        for (RexNode expression : expressions) {
            if (expression instanceof RexCall call) {
                height = Math.max(height, 1 + height(call.getOperands()));
            }
        }
        return height;
    }
}
