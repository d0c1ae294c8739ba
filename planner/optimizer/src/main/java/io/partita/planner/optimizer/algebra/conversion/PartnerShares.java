package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.plans.path.Guesses;
import java.util.List;
import java.util.Optional;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinInfo;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/** Estimates from the samples how many left rows of a join have a partner. Each result is empty if no sample tells. */
record PartnerShares(LeafAccess leaves) {
    /** The share of the left rows that a semi-join or an anti-join keeps. */
    Optional<Double> keptBy(Join join) {
        return switch (join.getJoinType()) {
            case SEMI -> withPartner(join);
            case ANTI -> withoutPartner(join);
            default -> Optional.empty();
        };
    }

    /** The same for an anti-join in the form that most have: a test for NULL of a column that a left join has filled. */
    Optional<Double> keptBy(Filter filter) {
        RexNode test = filter.getCondition();
        boolean isNegated = false;
        while (test.isA(SqlKind.NOT)) {
            isNegated = !isNegated;
            test = operand(test);
        }
        return test.isA(isNegated ? SqlKind.IS_NOT_NULL : SqlKind.IS_NULL)
                ? filledWithNull(filter.getInput(), operand(test))
                : Optional.empty();
    }

    private static RexNode operand(RexNode call) {
        return ((RexCall) call).getOperands().get(0);
    }

    private Optional<Double> filledWithNull(RelNode node, RexNode value) {
        if (!(value instanceof RexInputRef column)) {
            return Optional.empty();
        } else if (node instanceof Project project) {
            return filledWithNull(project.getInput(), project.getProjects().get(column.getIndex()));
        }
        return node instanceof Join join
                        && join.getJoinType() == JoinRelType.LEFT
                        && column.getIndex() >= join.getLeft().getRowType().getFieldCount()
                ? withoutPartner(join)
                : Optional.empty();
    }

    /** Two sides with equally many values may still have different ones, so some rows are always expected to stay. */
    private Optional<Double> withoutPartner(Join join) {
        return withPartner(join).map(share -> Math.max(1 - share, Guesses.QUALIFYING_SHARE));
    }

    /** No more values of the left side have a partner than the right side has. */
    private Optional<Double> withPartner(Join join) {
        JoinInfo keys = join.analyzeCondition();
        return keys.pairs().stream()
                .flatMap(pair -> distinct(join.getLeft(), pair.source)
                        .flatMap(left -> distinct(join.getRight(), pair.target).map(right -> Math.min(1, right / left)))
                        .stream())
                .min(Double::compare);
    }

    private Optional<Double> distinct(RelNode side, int column) {
        return ColumnOrigin.of(side, column)
                .flatMap(origin -> leaves.distinct(origin.table(), List.of(origin.value())));
    }
}
