package io.partita.planner.queries.operator.windows;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.plans.WindowCall;
import io.partita.planner.queries.spill.RowSpool;
import io.partita.planner.values.aggregate.RankingFunction;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/** FIRST_VALUE, LAST_VALUE and NTH_VALUE of the frame. */
record FrameValues(WindowCall call, RowSpool operands) implements WindowColumn {

    @Override
    public IntFunction<AttributeValue> over(WindowPartition partition) {
        IntFunction<OptionalInt> numbers = call.function() == RankingFunction.NTH_VALUE
                ? WholeNumber.ofRows(call.operands().get(1), partition, 1, "NTH_VALUE")
                : row -> OptionalInt.of(1);
        FrameRows frames = FrameRows.of(call.frame(), partition);
        Candidates candidates = new Candidates(partition, call.operands().get(0), call.ignoreNulls(), operands);
        return row -> {
            frames.moveTo(row);
            OptionalInt number = numbers.apply(row);
            if (number.isEmpty()) {
                return NullValue.NULL;
            }
            return frames.haveGaps()
                    ? pick(partition, frames, candidates, row, number.getAsInt())
                    : value(
                            candidates,
                            candidates.before(frames.from()),
                            candidates.before(frames.to()),
                            number.getAsInt());
        };
    }

    @Override
    public void close() {
        operands.close();
    }

    /** Of the candidates that the frame does not leave out. */
    private AttributeValue pick(
            WindowPartition partition, FrameRows frames, Candidates candidates, int row, int number) {
        boolean last = call.function() == RankingFunction.LAST_VALUE;
        int wanted = number;
        int step = last ? -1 : 1;
        int other = last ? frames.to() - 1 : frames.from();
        for (; other >= frames.from() && other < frames.to(); other += step) {
            partition.cancellationCheck().step();
            boolean isCandidate = candidates.before(other + 1) > candidates.before(other);
            if (isCandidate && !frames.leavesOut(row, other) && --wanted == 0) {
                return candidates.value(candidates.before(other));
            }
        }
        return NullValue.NULL;
    }

    /** Of the candidates from one number up to another. */
    private AttributeValue value(Candidates candidates, int from, int to, int number) {
        long place = call.function() == RankingFunction.LAST_VALUE ? to - 1L : (long) from + number - 1;
        return place >= from && place < to ? candidates.value((int) place) : NullValue.NULL;
    }
}
