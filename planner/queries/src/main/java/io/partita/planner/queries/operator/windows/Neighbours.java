package io.partita.planner.queries.operator.windows;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.plans.WindowCall;
import io.partita.planner.queries.spill.RowSpool;
import io.partita.planner.values.aggregate.RankingFunction;
import io.partita.planner.values.expression.Scalar;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/** LAG and LEAD. */
record Neighbours(WindowCall call, RowSpool operands) implements WindowColumn {

    @Override
    public IntFunction<AttributeValue> over(WindowPartition partition) {
        IntFunction<OptionalInt> distances = call.operands().size() < 2
                ? row -> OptionalInt.of(1)
                : WholeNumber.ofRows(
                        call.operands().get(1),
                        partition,
                        -Integer.MAX_VALUE,
                        call.function().name());
        Candidates candidates = new Candidates(partition, call.operands().get(0), call.ignoreNulls(), operands);
        return row -> {
            OptionalInt distance = distances.apply(row);
            if (distance.isEmpty()) {
                return NullValue.NULL;
            }
            long place = place(candidates, row, distance.getAsInt());
            return place >= 0 && place < candidates.count() ? candidates.value((int) place) : otherwise(partition, row);
        };
    }

    @Override
    public void close() {
        operands.close();
    }

    /** The number of the candidate that is so far away; the row itself does not count, unless it is what is sought. */
    private long place(Candidates candidates, int row, int distance) {
        boolean isCandidate = candidates.before(row + 1) > candidates.before(row);
        if (distance == 0 && !isCandidate) {
            return -1;
        }
        long ahead = call.function() == RankingFunction.LAG ? -distance : distance;
        return ahead < 0 ? candidates.before(row) + ahead : candidates.before(row + 1) - 1L + ahead;
    }

    private AttributeValue otherwise(WindowPartition partition, int row) {
        if (call.operands().size() < 3) {
            return NullValue.NULL;
        }
        Scalar operand = call.operands().get(2);
        AttributeValue value = operand.evaluate(partition.row(row), partition.arguments());

        return value == null ? NullValue.NULL : value;
    }
}
