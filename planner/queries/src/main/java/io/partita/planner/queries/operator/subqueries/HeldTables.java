package io.partita.planner.queries.operator.subqueries;

import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.queries.operator.tuples.Columns;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.queries.read.UnpackedRows;
import io.partita.planner.queries.read.context.QualifiedCursor;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The tables that subqueries would scan for each row around them: they are read once, as long as the statement does not
 * hold too much already, and their items are found by the values that the subquery looks for. For one thread.
 */
public final class HeldTables implements AutoCloseable {
    /** The part of what a statement may hold beyond which tables are read again and again instead. */
    private static final int SHARE = 2;

    private final Execution execution;
    private final MemoryBound memory;
    private final IdentityHashMap<RowNode.Held, HeldTable> tables = new IdentityHashMap<>();

    /**
     * The items of a table.
     *
     * @param byKey null if they are too much
     */
    private record HeldTable(@Nullable Map<TupleKey, List<Row>> byKey) {}

    HeldTables(Execution execution) {
        this.execution = execution;
        this.memory = new MemoryBound(
                execution, "of tables that subqueries read", "add conditions to them, or write them as joins");
    }

    /**
     * The items that have the values which are looked for.
     *
     * @param input opens all items
     * @param context of the subquery
     */
    public Cursor<Row> open(RowNode.Held node, Supplier<Cursor<Row>> input, ReadContext context) {
        HeldTable table = tables.get(node);
        if (table == null) {
            table = new HeldTable(read(new Columns(node.keys(), context.arguments()), input));
            tables.put(node, table);
        }
        TupleKey sought =
                new TupleKey(node.keys().size()).fill(new Columns(node.values(), context.arguments()), Row.EMPTY);
        if (sought.hasNull()) {
            return Cursor.empty();
        } else if (table.byKey() != null) {
            return new UnpackedRows(
                    table.byKey().getOrDefault(sought, List.of()).iterator());
        }
        Columns keys = new Columns(node.keys(), context.arguments());
        TupleKey key = new TupleKey(keys.width());
        return new QualifiedCursor<>(input.get(), item -> key.fill(keys, item).equals(sought));
    }

    private @Nullable Map<TupleKey, List<Row>> read(Columns keys, Supplier<Cursor<Row>> input) {
        long most = execution.options().maxIntermediateBytes() / SHARE;
        Map<TupleKey, List<Row>> byKey = new HashMap<>();
        TupleKey key = new TupleKey(keys.width());
        CancellationCheck cancellationCheck = new CancellationCheck(execution);
        long held = 0;
        try (Cursor<Row> items = input.get()) {
            for (Row item = items.next(); item != null; item = items.next()) {
                cancellationCheck.step();
                Row kept = memory.compact(item);
                boolean isNewKey = !byKey.containsKey(key.fill(keys, item));
                long bytes = HeapSize.of(kept) + (isNewKey ? key.heapBytesBeside(kept) + MemoryBound.OVERHEAD : 0);
                if (execution.held() + bytes > most) {
                    memory.remove(held - MemoryBound.OVERHEAD);
                    return null;
                }
                if (!key.hasNull()) {
                    memory.add(bytes);
                    held += bytes + MemoryBound.OVERHEAD;
                    byKey.computeIfAbsent(key.copy(), each -> new ArrayList<>(1))
                            .add(kept);
                }
            }
        }
        return byKey;
    }

    @Override
    public void close() {
        tables.clear();
        memory.release();
    }
}
