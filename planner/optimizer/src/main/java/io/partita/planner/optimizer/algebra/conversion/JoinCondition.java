package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.plans.JoinKey;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * The columns that a join compares, and what else it asks of a pair.
 *
 * @param further makes a predicate of the columns of both sides, those of the left one first; or null
 * @param kept the share of the left rows that a semi-join or an anti-join keeps; null if no sample tells
 */
record JoinCondition(
        List<Equality> equalities,
        @Nullable Function<List<Scalar>, Scalar> further,
        @Nullable Double kept) {

    /**
     * Two columns that must be equal, each numbered within its side.
     *
     * @param nullsMatch whether NULL is equal to NULL
     */
    record Equality(int left, int right, boolean nullsMatch) {
        Equality swapped() {
            return new Equality(right, left, nullsMatch);
        }
    }

    JoinCondition {
        equalities = List.copyOf(equalities);
    }

    JoinCondition(List<Equality> equalities, @Nullable Function<List<Scalar>, Scalar> further) {
        this(equalities, further, null);
    }

    static JoinCondition of(Join join, LeafAccess leaves) {
        List<Integer> left = new ArrayList<>();
        List<Integer> right = new ArrayList<>();
        List<Boolean> filterNulls = new ArrayList<>();
        RexNode rest = RelOptUtil.splitJoinCondition(
                join.getLeft(), join.getRight(), join.getCondition(), left, right, filterNulls);
        List<Equality> equalities = new ArrayList<>();
        for (int i = 0; i < left.size(); i++) {
            equalities.add(new Equality(left.get(i), right.get(i), !filterNulls.get(i)));
        }
        return new JoinCondition(
                equalities,
                rest.isAlwaysTrue() ? null : fields -> RexTranslation.toScalar(rest, fields),
                new PartnerShares(leaves).keptBy(join).orElse(null));
    }

    /**
     * The rows that a join makes of one left row.
     *
     * @param partners of a row that has any
     */
    double share(JoinKind kind, double partners) {
        return switch (kind) {
            case INNER -> partners;
            case LEFT, RIGHT, FULL -> Math.max(1, partners);
            case SEMI -> Math.min(partners, Objects.requireNonNullElse(kept, 1.0));
            case ANTI -> Objects.requireNonNullElse(kept, 1.0);
        };
    }

    List<JoinKey> keys(List<Scalar> leftFields, List<Scalar> rightFields) {
        return equalities.stream()
                .map(each -> new JoinKey(leftFields.get(each.left()), rightFields.get(each.right()), each.nullsMatch()))
                .toList();
    }

    /**
     * The same with the sides in each other's place.
     *
     * @param leftWidth columns of what was the left side
     */
    JoinCondition swapped(int leftWidth) {
        Function<List<Scalar>, Scalar> predicate = further;
        return new JoinCondition(
                equalities.stream().map(Equality::swapped).toList(),
                predicate == null ? null : fields -> predicate.apply(rotated(fields, fields.size() - leftWidth)));
    }

    /** The fields behind the first so many, and those behind them. */
    static List<Scalar> rotated(List<Scalar> fields, int first) {
        List<Scalar> rotated = new ArrayList<>(fields.subList(first, fields.size()));
        rotated.addAll(fields.subList(0, first));
        return rotated;
    }
}
