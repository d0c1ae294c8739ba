package io.partita.planner.queries.operator.windows;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.WindowCall;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.spill.RowSpool;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.aggregate.RankingFunction;
import java.util.List;
import java.util.function.IntFunction;

/** The results of one window function over a partition. */
interface WindowColumn {

    /** The result of each row, which is asked for once and in the order of the rows. */
    IntFunction<AttributeValue> over(WindowPartition partition);

    /** Gives up what it holds of a partition. */
    default void close() {}

    /**
     * How a call is computed.
     *
     * @param operands for the values of the rows
     * @param memory for what an aggregate holds of a frame
     */
    static WindowColumn of(WindowCall call, RowSpool operands, MemoryBound memory) {
        if (call.function() instanceof AggregateFunction function) {
            return new FrameAggregate(
                    new AggregateCall(function, call.operands(), call.distinct(), call.filter(), List.of()),
                    call.frame(),
                    operands,
                    memory);
        }
        RankingFunction function = (RankingFunction) call.function();
        return switch (function) {
            case ROW_NUMBER, RANK, DENSE_RANK, PERCENT_RANK, CUME_DIST, NTILE -> new Ranks(function, call.operands());
            case LAG, LEAD -> new Neighbours(call, operands);
            case FIRST_VALUE, LAST_VALUE, NTH_VALUE -> new FrameValues(call, operands);
        };
    }
}
