package io.partita.planner.queries.operator.windows;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.WindowCall;
import io.partita.planner.plans.WindowCall.Frame;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.grouping.Accumulator;
import io.partita.planner.queries.operator.grouping.Accumulator.Reversible;
import io.partita.planner.queries.operator.grouping.Aggregation;
import io.partita.planner.queries.spill.RowSpool;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.Comparator;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * An aggregate over frames. A frame that only grows, and any frame of a function that can forget, costs as much as its
 * rows that come and go; the others, and those that leave out rows in their midst, are computed anew.
 */
final class FrameAggregate implements WindowColumn {
    private final AggregateCall call;
    private final Frame frame;
    private final RowSpool operands;
    private final MemoryBound memory;
    private AttributeValue latest = AttributeValue.nullValue();

    FrameAggregate(AggregateCall call, Frame frame, RowSpool operands, MemoryBound memory) {
        this.call = call;
        this.frame = frame;
        this.operands = operands;
        this.memory = memory;
    }

    @Override
    public IntFunction<AttributeValue> over(WindowPartition partition) {
        Aggregation aggregation = new Aggregation(call, partition.arguments());
        for (int row = 0; row < partition.size(); row++) {
            partition.cancellationCheck().step();
            operands.add(new Tuple(new AttributeValue[] {aggregation.value(partition.row(row))}));
        }
        FrameRows frames = FrameRows.of(frame, partition);
        if (frames.haveGaps()) {
            return row -> withGaps(partition, frames, aggregation, row);
        }
        Comparator<AttributeValue> order = aggregation.extremeOrder();
        Sliding sliding = order != null && frame.start().kind() != WindowCall.FrameBoundKind.UNBOUNDED_PRECEDING
                ? new SlidingExtreme(this::operand, order)
                : new SlidingAccumulator(partition, aggregation);
        return row -> {
            if (frames.moveTo(row)) {
                latest = sliding.result(frames.from(), frames.to());
            }
            return latest;
        };
    }

    /** Null if the row does not count. */
    private @Nullable AttributeValue operand(int row) {
        return ((Tuple) operands.get(row)).value(0);
    }

    private AttributeValue withGaps(WindowPartition partition, FrameRows frames, Aggregation aggregation, int row) {
        frames.moveTo(row);
        memory.release();
        Accumulator accumulator = aggregation.start(memory);
        for (int other = frames.from(); other < frames.to(); other++) {
            partition.cancellationCheck().step();
            AttributeValue value = operand(other);
            if (value != null && !frames.leavesOut(row, other)) {
                accumulator.add(value, Row.EMPTY);
            }
        }
        return accumulator.result();
    }

    @Override
    public void close() {
        operands.close();
        memory.release();
    }

    /** Gives the results of frames that never go back. */
    interface Sliding {
        AttributeValue result(int from, int to);
    }

    /** What has been added and not been removed again are the rows from one to another. */
    private final class SlidingAccumulator implements Sliding {
        private final WindowPartition partition;

        private final Aggregation aggregation;
        private Accumulator accumulator;
        private int first;
        private int behind;

        SlidingAccumulator(WindowPartition partition, Aggregation aggregation) {
            this.partition = partition;
            this.aggregation = aggregation;
            this.accumulator = aggregation.start(memory);
        }

        @Override
        public AttributeValue result(int from, int to) {
            if (from >= behind || (from > first && !(accumulator instanceof Reversible))) {
                restart(from);
            }
            for (; behind < to; behind++) {
                AttributeValue value = operand(behind);
                partition.cancellationCheck().step();
                if (value != null) {
                    accumulator.add(value, Row.EMPTY);
                }
            }
            for (; first < from; first++) {
                AttributeValue value = operand(first);
                if (value != null && accumulator instanceof Reversible reversible) {
                    reversible.remove(value);
                }
            }
            return accumulator.result();
        }

        private void restart(int from) {
            memory.release();
            accumulator = aggregation.start(memory);
            first = from;
            behind = from;
        }
    }
}
