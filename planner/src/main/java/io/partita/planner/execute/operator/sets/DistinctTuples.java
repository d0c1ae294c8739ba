package io.partita.planner.execute.operator.sets;

import io.partita.engine.api.item.Item;
import io.partita.planner.execute.operator.tuples.CancellationCheck;
import io.partita.planner.execute.operator.tuples.TupleKey;
import io.partita.planner.execute.read.ItemCursor;
import io.partita.planner.execute.read.MemoryBound;
import io.partita.planner.model.expression.Tuple;
import io.partita.planner.model.session.Execution;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Each tuple once, in the order of their first appearance; NULL and MISSING are not distinct from each other. */
public final class DistinctTuples implements ItemCursor {
    private final ItemCursor input;
    private final MemoryBound memory;
    private final CancellationCheck cancellationCheck;
    private final Set<TupleKey> seen = new HashSet<>();

    public DistinctTuples(ItemCursor input, Execution execution) {
        this.input = input;
        this.memory = new MemoryBound(execution, "to find distinct rows", "ask for fewer columns or fewer rows");
        this.cancellationCheck = new CancellationCheck(execution);
    }

    @Override
    public @Nullable Item next() {
        for (Item row = input.next(); row != null; row = input.next()) {
            cancellationCheck.step();
            TupleKey key = TupleKey.of((Tuple) row);
            if (seen.add(key)) {
                memory.add(key.heapBytes());
                return row;
            }
        }
        return null;
    }

    @Override
    public boolean isReady() {
        return input.isReady();
    }

    @Override
    public void close() {
        memory.release();
        input.close();
    }
}
