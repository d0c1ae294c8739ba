package io.partita.planner.plans;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What is below a node of rows. */
public final class RowTree {
    private RowTree() {}

    /** The nodes whose rows a node reads. */
    public static List<RowNode> inputs(RowNode node) {
        if (node instanceof RowNode.HashJoin join) {
            return List.of(join.left(), join.right());
        } else if (node instanceof RowNode.LookupJoin join) {
            return List.of(join.left(), join.right());
        } else if (node instanceof RowNode.SetOperation operation) {
            return operation.inputs();
        } else if (node instanceof RowNode.Merge merge) {
            return merge.inputs();
        } else if (node instanceof RowNode.Recursion recursion) {
            return List.of(recursion.seed(), recursion.step());
        } else if (node instanceof RowNode.WithSubqueries with) {
            List<RowNode> inputs = new ArrayList<>();
            inputs.add(with.input());
            with.subqueries().forEach(subquery -> inputs.add(subquery.query()));
            return inputs;
        }
        RowNode input = input(node);
        return input == null ? List.of() : List.of(input);
    }

    private static @Nullable RowNode input(RowNode node) {
        if (node instanceof RowNode.Sort sort) {
            return sort.input();
        } else if (node instanceof RowNode.Limit limit) {
            return limit.input();
        } else if (node instanceof RowNode.Project project) {
            return project.input();
        } else if (node instanceof RowNode.AllAttributes all) {
            return all.input();
        } else if (node instanceof RowNode.Distinct distinct) {
            return distinct.input();
        } else if (node instanceof RowNode.Compute compute) {
            return compute.input();
        } else if (node instanceof RowNode.Qualify qualify) {
            return qualify.input();
        } else if (node instanceof RowNode.OnlyIf onlyIf) {
            return onlyIf.input();
        } else if (node instanceof RowNode.Held held) {
            return held.input();
        } else if (node instanceof RowNode.Aggregate aggregate) {
            return aggregate.input();
        } else if (node instanceof RowNode.Window window) {
            return window.input();
        }
        return node instanceof RowNode.Unnest unnest ? unnest.input() : null;
    }

    /** The rows that a write finds before it writes; null if it names its items, or consists of steps. */
    public static @Nullable RowNode queryOf(WritePlan write) {
        if (write instanceof WritePlan.UpdateEach update) {
            return new RowNode.Access(update.search().access());
        } else if (write instanceof WritePlan.DeleteEach delete) {
            return new RowNode.Access(delete.search().access());
        } else if (write instanceof WritePlan.EachFound found) {
            return found.query().root();
        }
        return write instanceof WritePlan.PutEach put ? put.query().root() : null;
    }

    /** Whether a node sorts rows without a limit, so that another plan may give its first rows sooner. */
    public static boolean sortsAll(RowNode node) {
        RowNode input = node instanceof RowNode.WithSubqueries with ? with.input() : input(node);
        return node instanceof RowNode.Sort sort ? sort.limit() == null : input != null && sortsAll(input);
    }

    /** All table accesses at and below a node. A union counts as its parts. */
    public static List<TableAccess> accesses(RowNode node) {
        List<TableAccess> accesses = new ArrayList<>();
        collect(node, accesses);
        return accesses;
    }

    private static void collect(RowNode node, List<TableAccess> accesses) {
        if (node instanceof RowNode.Access access) {
            accesses.addAll(access.access().parts());
        } else if (node instanceof RowNode.Count count) {
            accesses.addAll(count.access().parts());
        }
        inputs(node).forEach(input -> collect(input, accesses));
    }
}
