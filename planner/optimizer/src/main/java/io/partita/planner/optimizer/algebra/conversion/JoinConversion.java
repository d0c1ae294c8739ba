package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.optimizer.algebra.conversion.JoinCondition.Equality;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowTree;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.Cardinality;
import io.partita.planner.plans.path.Estimate;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cheapest way of one join: looking up the rows of one side by the keys of the other, or reading both and
 * holding one of them.
 */
final class JoinConversion {
    /** A join that narrows its right side is taken to hold so many rows for each left one. */
    private static final double NARROWING = 2;

    private final LeafAccess leaves;
    private final LookedUpSubtrees subtrees;

    JoinConversion(LeafAccess leaves, LookedUpSubtrees subtrees) {
        this.leaves = leaves;
        this.subtrees = subtrees;
    }

    ConvertedRelation.Rows convert(
            JoinKind kind, ConvertedRelation left, ConvertedRelation right, JoinCondition condition) {
        if (kind == JoinKind.RIGHT) {
            int width = left.fields().size();
            return turned(
                    convert(JoinKind.LEFT, right, left, condition.swapped(width)),
                    right.fields().size());
        }
        leaves.estimator().noteJoin();
        ConvertedRelation.Rows leftRows = leaves.rows(left);
        ConvertedRelation.Rows ahead = lookedUp(kind, leftRows, right, condition, false);
        if (kind == JoinKind.INNER) {
            ConvertedRelation.Rows back = lookedUp(
                    kind,
                    leaves.rows(right),
                    left,
                    condition.swapped(left.fields().size()),
                    false);
            if (back != null && (ahead == null || back.units() < ahead.units())) {
                ahead = turned(back, right.fields().size());
            }
        }
        ConvertedRelation partners =
                kind == JoinKind.FULL ? right : ImpliedValues.ofPartners(left, right, condition, leaves);
        // A lookup knows how many partners a row has.
        Double rows = ahead != null && leaves.estimator().hasSamples() ? ahead.rows() : null;
        if (ahead == null && kind == JoinKind.INNER && right instanceof ConvertedRelation.Leaf leaf) {
            Double each = new TableLookups(leaves, subtrees).partners(leaf, condition);
            rows = each == null ? null : Math.max(1, leftRows.rows() * each);
        }
        ConvertedRelation.Rows hashed = hashed(kind, leftRows, leaves.rows(partners), condition, rows);
        return ahead != null && ahead.units() <= hashed.units() ? ahead : hashed;
    }

    /** The columns behind the first so many, and then those: as they are if the sides had not been swapped. */
    static ConvertedRelation.Rows turned(ConvertedRelation.Rows rows, int first) {
        return rows.withFields(JoinCondition.rotated(rows.fields(), first));
    }

    // ---- looking up ----

    /** The join in the order of the left rows, or null if the right side cannot be looked up. */
    ConvertedRelation.@Nullable Rows inOrder(
            JoinKind kind, ConvertedRelation.Rows left, ConvertedRelation right, JoinCondition condition) {
        return lookedUp(kind, left, right, condition, true);
    }

    private ConvertedRelation.@Nullable Rows lookedUp(
            JoinKind kind,
            ConvertedRelation.Rows there,
            ConvertedRelation sought,
            JoinCondition condition,
            boolean keepsOrder) {
        TableLookups.Way lookup = kind == JoinKind.FULL ? null : lookup(there, sought, condition, keepsOrder);
        if (lookup == null) {
            return null;
        }
        ConvertedRelation.Rows left = there.tuples();
        int width = left.fields().size();
        int found = sought.fields().size();
        double share = condition.share(kind, lookup.partners());
        RowNode node = new RowNode.LookupJoin(
                kind,
                left.node(),
                width,
                lookup.values(),
                lookup.right(),
                found,
                condition.keys(left.fields(), ConvertedRelation.columns(found)),
                further(condition, width + found),
                keepsOrder,
                lookup.hasBounds(),
                share);
        double rows = Math.max(1, there.rows() * share);
        return joined(kind, node, width, found, rows, there.units() + there.rows() * lookup.units());
    }

    private TableLookups.@Nullable Way lookup(
            ConvertedRelation.Rows there, ConvertedRelation sought, JoinCondition condition, boolean keepsOrder) {
        if (sought instanceof ConvertedRelation.Leaf leaf) {
            return new TableLookups(leaves, subtrees).find(there, leaf, condition, keepsOrder);
        }
        return sought instanceof ConvertedRelation.Subtree subtree ? lookup(subtree, condition) : null;
    }

    private TableLookups.@Nullable Way lookup(ConvertedRelation.Subtree subtree, JoinCondition condition) {
        List<Integer> columns = new ArrayList<>();
        List<Scalar> lookups = new ArrayList<>();
        for (Equality equality : condition.equalities()) {
            if (!equality.nullsMatch() && !columns.contains(equality.right())) {
                columns.add(equality.right());
                lookups.add(new Scalar.Column(equality.left()));
            }
        }

        return columns.isEmpty()
                ? null
                : subtrees.rows(subtree.node(), columns)
                        .map(rows -> new TableLookups.Way(
                                rows.node(),
                                lookups,
                                rows.units() / discount(rows),
                                rows.rows() / discount(rows),
                                false))
                        .orElse(null);
    }

    /** Queries of a guessed size have the benefit of the doubt, because they stay cheap as the tables grow. */
    private static double discount(ConvertedRelation.Rows rows) {
        return RowTree.accesses(rows.node()).get(0).estimate().cardinality().source() == Cardinality.Source.GUESS
                ? Estimate.SPREAD_VALUES
                : 1;
    }

    // ---- holding one side ----

    /** @param expected the rows of the join, or null if statistics say nothing of them */
    private ConvertedRelation.Rows hashed(
            JoinKind kind,
            ConvertedRelation.Rows left,
            ConvertedRelation.Rows right,
            JoinCondition condition,
            @Nullable Double expected) {
        // Guesses have to differ more than samples before the order of the text gives way.
        double margin = expected == null ? 2 : 1.25;
        boolean swaps = (kind == JoinKind.INNER || kind == JoinKind.FULL) && right.rows() > margin * left.rows();
        return swaps
                ? turned(
                        held(kind, right, left, condition.swapped(left.fields().size()), expected),
                        right.fields().size())
                : held(kind, left, right, condition, expected);
    }

    private ConvertedRelation.Rows held(
            JoinKind kind,
            ConvertedRelation.Rows one,
            ConvertedRelation.Rows other,
            JoinCondition condition,
            @Nullable Double expected) {
        ConvertedRelation.Rows left = one.tuples();
        ConvertedRelation.Rows right = other.tuples();
        int leftWidth = left.fields().size();
        int rightWidth = right.fields().size();
        double guess = kind == JoinKind.SEMI || kind == JoinKind.ANTI
                ? Math.max(Math.min(1, left.rows()), left.rows() * condition.share(kind, 1))
                : condition.equalities().isEmpty() ? left.rows() * right.rows() : Math.max(left.rows(), right.rows());
        double rows = Objects.requireNonNullElse(expected, guess);
        boolean narrowsRight = kind != JoinKind.INNER
                && kind != JoinKind.FULL
                && !condition.equalities().isEmpty()
                && leaves.heldUnits(other.rows()) > 0
                && other.rows() > one.rows()
                && isScan(right.node());
        RowNode node = new RowNode.HashJoin(
                kind,
                left.node(),
                right.node(),
                leftWidth,
                rightWidth,
                condition.keys(left.fields(), right.fields()),
                further(condition, leftWidth + rightWidth),
                rows / Math.max(1, left.rows()),
                narrowsRight);
        return joined(
                kind,
                node,
                leftWidth,
                rightWidth,
                rows,
                one.units()
                        + other.units()
                        + leaves.heldUnits(
                                narrowsRight ? Math.min(NARROWING * one.rows(), other.rows()) : other.rows()));
    }

    private static boolean isScan(RowNode node) {
        if (node instanceof RowNode.Compute compute) {
            return isScan(compute.input());
        } else if (node instanceof RowNode.Aggregate groups) {
            return isScan(groups.input());
        }
        return node instanceof RowNode.Access leaf && leaf.access().path() instanceof AccessPath.SegmentedScan;
    }

    private static @Nullable Scalar further(JoinCondition condition, int width) {
        return condition.further() == null ? null : condition.further().apply(ConvertedRelation.columns(width));
    }

    private static ConvertedRelation.Rows joined(
            JoinKind kind, RowNode node, int leftWidth, int rightWidth, double rows, double units) {
        boolean leftOnly = kind == JoinKind.SEMI || kind == JoinKind.ANTI;
        return new ConvertedRelation.Rows(
                node, ConvertedRelation.columns(leftOnly ? leftWidth : leftWidth + rightWidth), rows, units);
    }
}
