package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.optimizer.algebra.node.ScalarOperator;
import io.partita.planner.optimizer.algebra.node.Types;
import io.partita.planner.optimizer.algebra.rule.Rewrites;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowTree;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.session.SessionOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/**
 * What joins may look up although it is no table: a group, a join, a union whose tables are read by key as soon as the
 * values of some of its columns are known. The condition that they have these values is put on top and goes down to the
 * tables like any other.
 */
public final class LookedUpSubtrees {
    /** A subtree of a subtree is planned again for each way of looking up the outer one. */
    private static final int MAX_DEPTH = 2;

    private final Estimator estimator;
    private final SessionOptions options;
    private final int depth;
    private final int slots;
    private final Map<Wanted, Optional<ConvertedRelation.Rows>> found = new HashMap<>();

    /** A subtree by the values of some of its columns. */
    private record Wanted(RelNode node, List<Integer> columns) {}

    private LookedUpSubtrees(Estimator estimator, SessionOptions options, int depth, int slots) {
        this.estimator = estimator;
        this.options = options;
        this.depth = depth;
        this.slots = slots;
    }

    /**
     * Those of a whole query.
     *
     * @param slots below zero that are taken already
     */
    public static LookedUpSubtrees outermost(Estimator estimator, SessionOptions options, int slots) {
        return new LookedUpSubtrees(estimator, options, 0, slots);
    }

    /** The argument slot that stands for the values of a lookup, counted from 0. */
    int slot(int lookup) {
        return -1 - slots - lookup;
    }

    /**
     * The rows in which these columns have the values that are looked up, or nothing if tables would have to be scanned
     * for them. What is expected of them is for one outer row.
     */
    Optional<ConvertedRelation.Rows> rows(RelNode node, List<Integer> columns) {
        Wanted wanted = new Wanted(node, columns);
        Optional<ConvertedRelation.Rows> rows = found.get(wanted);
        if (rows == null) {
            rows = depth == MAX_DEPTH ? Optional.empty() : planned(node, columns);
            found.put(wanted, rows);
        }
        return rows;
    }

    private Optional<ConvertedRelation.Rows> planned(RelNode node, List<Integer> columns) {
        Map<Integer, Scalar.Call> lookups = new LinkedHashMap<>();
        for (int column : columns) {
            lookups.put(
                    column,
                    new Scalar.Call(
                            ScalarFunctions.IN,
                            List.of(new Scalar.Column(column), new Scalar.Argument(slot(lookups.size()), true))));
        }
        RelNode tree = where(node, lookups);
        LookedUpSubtrees inside = new LookedUpSubtrees(estimator, options, depth + 1, slots + columns.size());
        ConvertedRelation.Rows rows = new RelationConversion(LeafAccess.ofLookups(estimator, options), inside)
                .rows(tree)
                .tuples();
        return isKeyed(rows.node()) ? Optional.of(rows) : Optional.empty();
    }

    /** A subtree with comparisons to constants near its tables. The column of each takes the place of its first operand. */
    static RelNode where(RelNode node, Map<Integer, Scalar.Call> comparisons) {
        RexBuilder builder = node.getCluster().getRexBuilder();
        List<RexNode> conjuncts = new ArrayList<>();
        comparisons.forEach((column, comparison) -> conjuncts.add(builder.makeCall(
                Types.TRUTH,
                ScalarOperator.of(comparison.function()),
                Stream.<RexNode>concat(
                                Stream.of(builder.makeInputRef(node, column)),
                                comparison.operands().stream()
                                        .skip(1)
                                        .map(value -> builder.makeCall(Types.ANY, ScalarOperator.of(value), List.of())))
                        .toList())));
        return Rewrites.pushedDown(LogicalFilter.create(node, RexUtil.composeConjunction(builder, conjuncts)));
    }

    private boolean isKeyed(RowNode node) {
        boolean looksUp = false;
        for (TableAccess access : RowTree.accesses(node)) {
            if (access.path().reach() != Reach.EQUALITY) {
                return false;
            }
            if (access.hints().only() != null) {
                return false;
            }
            looksUp |= access.estimate().cardinality().narrowing().stream().anyMatch(this::isLookedUp);
        }
        return looksUp;
    }

    private boolean isLookedUp(Scalar conjunct) {
        return conjunct.has(part -> part instanceof Scalar.Argument argument && argument.slot() <= slot(0));
    }
}
