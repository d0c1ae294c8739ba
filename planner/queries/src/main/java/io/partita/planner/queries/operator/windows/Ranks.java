package io.partita.planner.queries.operator.windows;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.values.aggregate.RankingFunction;
import io.partita.planner.values.expression.Scalar;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/** Functions of a row's place alone. */
record Ranks(RankingFunction function, List<Scalar> operands) implements WindowColumn {
    private static final MathContext PRECISION = new MathContext(38, RoundingMode.HALF_EVEN);

    @Override
    public IntFunction<AttributeValue> over(WindowPartition partition) {
        // The first row of a partition says how many buckets it has.
        OptionalInt buckets = function == RankingFunction.NTILE
                ? WholeNumber.of(operands.get(0), partition.row(0), partition.arguments(), 1, "NTILE")
                : OptionalInt.empty();
        return row -> rank(partition, row, buckets);
    }

    private AttributeValue rank(WindowPartition partition, int row, OptionalInt buckets) {
        int size = partition.size();
        int group = partition.group(row);
        return switch (function) {
            case ROW_NUMBER -> AttributeValue.of(row + 1L);
            case RANK -> AttributeValue.of(partition.groupStart(group) + 1L);
            case DENSE_RANK -> AttributeValue.of(group + 1L);
            case PERCENT_RANK -> quotient(partition.groupStart(group), Math.max(1, size - 1));
            case CUME_DIST -> quotient(partition.groupEnd(group), size);
            case NTILE -> buckets.isEmpty() ? NullValue.NULL : AttributeValue.of(bucket(row, size, buckets.getAsInt()));
            default -> throw new IllegalArgumentException("not a function of the place alone: " + function);
        };
    }

    /** The first buckets have one row more than the others, if the rows cannot be shared out evenly. */
    private static long bucket(int row, int size, int buckets) {
        int share = size / buckets;
        int larger = size % buckets;
        int inLarger = larger * (share + 1);
        return row < inLarger ? row / (share + 1) + 1L : larger + (row - inLarger) / Math.max(1, share) + 1L;
    }

    private static AttributeValue quotient(int dividend, int divisor) {
        return AttributeValue.of(BigDecimal.valueOf(dividend).divide(BigDecimal.valueOf(divisor), PRECISION));
    }
}
