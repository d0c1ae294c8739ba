package io.partita.planner.execute.operator.windows;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.execute.memory.HeapSize;
import io.partita.planner.execute.read.MemoryBound;
import io.partita.planner.model.expression.AggregateFunction;
import io.partita.planner.model.expression.RankingFunction;
import io.partita.planner.model.expression.WindowFunction;
import io.partita.planner.model.plan.AggregateCall;
import io.partita.planner.model.plan.WindowCall;
import java.util.List;

/** The results of one window function over a partition. */
interface WindowColumn {

    /** One for each row. */
    AttributeValue[] over(WindowPartition partition);

    /**
     * How a call is computed.
     *
     * @param memory for what a function holds beside the rows
     */
    static WindowColumn of(WindowCall call, MemoryBound memory) {
        if (call.function() instanceof AggregateFunction function) {
            return new FrameAggregate(
                    new AggregateCall(function, call.operands(), call.distinct(), call.filter(), List.of()),
                    call.frame(),
                    memory);
        }
        RankingFunction function = (RankingFunction) call.function();
        return switch (function) {
            case ROW_NUMBER, RANK, DENSE_RANK, PERCENT_RANK, CUME_DIST, NTILE -> new Ranks(function, call.operands());
            case LAG, LEAD -> new Neighbours(call, memory);
            case FIRST_VALUE, LAST_VALUE, NTH_VALUE -> new FrameValues(call, memory);
        };
    }

    /** What a result takes on the heap. The lists of ARRAY_AGG share their elements with the rows. */
    static long heapBytes(WindowFunction function, AttributeValue result) {
        return function == AggregateFunction.ARRAY_AGG && result instanceof AttributeValue.ListValue list
                ? 2L * MemoryBound.OVERHEAD
                        + HeapSize.references(list.elements().size())
                : HeapSize.of(result);
    }
}
