package io.partita.planner.queries.operator.subqueries;

import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.MixedTypes;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.queries.spill.RowSpool;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The rows of a recursive common table, one step after the other. A step runs when its first row is asked for. */
public final class RecursiveTuples implements Cursor<Row> {
    private final RowNode.Recursion recursion;
    private final Function<RowNode, Cursor<Row>> opener;
    private final CommonRows tables;
    private final int maxDepth;
    private final MemoryBound memory;
    private final Set<TupleKey> seen = new HashSet<>();
    private final @Nullable MixedTypes types;
    private Cursor<Row> step;
    private RowSpool found;
    private int depth;

    public RecursiveTuples(
            RowNode.Recursion recursion,
            Function<RowNode, Cursor<Row>> opener,
            CommonRows tables,
            Execution execution) {
        this.recursion = recursion;
        this.opener = opener;
        this.tables = tables;
        this.maxDepth = execution.options().work().maxRecursionDepth();
        this.memory = new MemoryBound(
                execution, "to find the distinct rows of a recursion", "write UNION ALL and a condition that ends it");
        this.types = MixedTypes.of(execution);
        this.found = tables.newSpool();
        this.step = opener.apply(recursion.seed());
    }

    @Override
    public @Nullable Row next() {
        while (true) {
            Row row = step.next();
            if (row == null && found.size() == 0) {
                return null;
            } else if (row == null) {
                beginStep();
            } else if (recursion.all() || isNew(row)) {
                if (depth > maxDepth) {
                    throw new QueryException(
                            QueryErrorCode.RECURSION_TOO_DEEP,
                            "the recursion of \"" + recursion.latest().name() + "\" still finds rows after " + maxDepth
                                    + " steps; add a condition that ends it, write UNION if the data has cycles, or raise maxRecursionDepth");
                }
                found.add(row);
                return row;
            }
        }
    }

    private boolean isNew(Row row) {
        TupleKey key = TupleKey.of((Tuple) row);
        if (!seen.add(key)) {
            return false;
        } else if (types != null) {
            types.checkKey(key, seen::contains);
        }
        memory.add(key.heapBytes());
        return true;
    }

    private void beginStep() {
        memory.execution().checkRunning();
        step.close();
        step = Cursor.empty();
        tables.replace(recursion.latest().number(), found);
        found = tables.newSpool();
        depth++;
        step = opener.apply(recursion.step());
    }

    @Override
    public void close() {
        step.close();
        found.close();
        seen.clear();
        memory.release();
    }
}
