package io.partita.planner.plans;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.aggregate.RankingFunction;
import io.partita.planner.values.aggregate.WindowFunction;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A window function.
 *
 * @param operands over a row; those of LAG, LEAD, NTILE and NTH_VALUE that count rows are constant
 * @param distinct whether an aggregate counts equal values of a frame once
 * @param filter of an aggregate, or null
 * @param ignoreNulls of LAG, LEAD, FIRST_VALUE, LAST_VALUE and NTH_VALUE
 */
public record WindowCall(
        WindowFunction function,
        List<Scalar> operands,
        boolean distinct,
        @Nullable Scalar filter,
        boolean ignoreNulls,
        Frame frame) {
    /** The functions that count the rows up to their own. */
    public static final Set<WindowFunction> RANKS =
            Set.of(RankingFunction.ROW_NUMBER, RankingFunction.RANK, RankingFunction.DENSE_RANK);

    public WindowCall {
        operands = List.copyOf(operands);
    }

    /** Whether its result needs at most one row after the last peer of its own. */
    public boolean needsAtMostNextRow() {
        boolean endsAtRow =
                frame.end().kind() == FrameBoundKind.CURRENT_ROW || frame.end().kind() == FrameBoundKind.PRECEDING;
        if (!(function instanceof RankingFunction ranking)) {
            return endsAtRow;
        }
        return switch (ranking) {
            case ROW_NUMBER, RANK, DENSE_RANK -> true;
            case LAG -> isOfNeighbour();
            case LEAD -> isOfNeighbour() && !ignoreNulls;
            case FIRST_VALUE, LAST_VALUE, NTH_VALUE -> endsAtRow;
            case PERCENT_RANK, CUME_DIST, NTILE -> false;
        };
    }

    private boolean isOfNeighbour() {
        return operands.size() == 1
                || (operands.get(1) instanceof Scalar.Constant rows
                        && rows.value().equals(AttributeValue.of(1)));
    }

    /** Which rows around a row a window function sees. */
    public record Frame(FrameUnit unit, FrameBound start, FrameBound end, FrameExclusion exclusion) {
        /** What SQL means where the statement does not say: from the start of the partition to the row's last peer. */
        public static final Frame DEFAULT = new Frame(
                FrameUnit.RANGE,
                new FrameBound(FrameBoundKind.UNBOUNDED_PRECEDING, null),
                new FrameBound(FrameBoundKind.CURRENT_ROW, null),
                FrameExclusion.NO_OTHERS);
    }

    /** Which rows of a frame are left out: the row itself, the row and its peers, or the peers. */
    public enum FrameExclusion {
        NO_OTHERS,
        CURRENT_ROW,
        GROUP,
        TIES
    }

    public enum FrameUnit {
        ROWS,
        RANGE,
        GROUPS
    }

    /**
     * One end of a frame.
     *
     * @param offset for PRECEDING and FOLLOWING; otherwise null. A constant number of rows, groups, or of what is ordered
     *     by; or the date or time that is an interval away, over a tuple of the one that is ordered by
     */
    public record FrameBound(FrameBoundKind kind, @Nullable Scalar offset) {}

    public enum FrameBoundKind {
        UNBOUNDED_PRECEDING,
        PRECEDING,
        CURRENT_ROW,
        FOLLOWING,
        UNBOUNDED_FOLLOWING
    }
}
