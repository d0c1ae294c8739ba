package io.partita.planner.execute.operator.windows;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.execute.memory.HeapSize;
import io.partita.planner.execute.operator.tuples.CancellationCheck;
import io.partita.planner.execute.operator.tuples.Columns;
import io.partita.planner.execute.operator.tuples.RowOrder;
import io.partita.planner.execute.operator.tuples.TupleKey;
import io.partita.planner.execute.read.ItemCursor;
import io.partita.planner.execute.read.MemoryBound;
import io.partita.planner.execute.read.ReadContext;
import io.partita.planner.model.expression.Tuple;
import io.partita.planner.model.plan.RowNode;
import io.partita.planner.model.plan.WindowCall;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Rows with the results of window functions behind their columns, partition after partition, each in its order. All rows
 * are held from the start; the results of one partition at a time.
 */
public final class WindowedTuples implements ItemCursor {
    private static final String CURE = "add a condition, so that fewer rows are looked at";

    private final RowNode.Window window;
    private final ReadContext context;
    private final CancellationCheck cancellationCheck;
    private final MemoryBound rowMemory;
    private final MemoryBound resultMemory;
    private final Map<TupleKey, List<WindowPartition.Row>> unread = new LinkedHashMap<>();
    private Iterator<List<WindowPartition.Row>> waiting =
            List.<List<WindowPartition.Row>>of().iterator();
    private @Nullable WindowPartition partition;
    private List<AttributeValue[]> results = List.of();
    private int row;

    private WindowedTuples(RowNode.Window window, ReadContext context) {
        this.window = window;
        this.context = context;
        this.cancellationCheck = new CancellationCheck(context.execution());
        this.rowMemory = new MemoryBound(context.execution(), "for window functions", CURE);
        this.resultMemory = new MemoryBound(context.execution(), "for the results of window functions", CURE);
    }

    /** Reads the input to its end. */
    public static ItemCursor open(RowNode.Window window, ItemCursor input, ReadContext context) {
        WindowedTuples windowed = new WindowedTuples(window, context);
        try (input) {
            windowed.read(input);
            return windowed;
        } catch (RuntimeException failure) {
            windowed.close();
            throw failure;
        }
    }

    private void read(ItemCursor input) {
        Columns columns = new Columns(window.partition(), context.arguments());
        RowOrder order = new RowOrder(window.order());
        TupleKey key = new TupleKey(columns.width());
        for (Item next = input.next(); next != null; next = input.next()) {
            cancellationCheck.step();
            @Nullable AttributeValue[] keys = order.keys(next, context.arguments());
            rowMemory.add(HeapSize.of(next) + HeapSize.beside(next, keys));
            List<WindowPartition.Row> rows = unread.get(key.fill(columns, next));
            if (rows == null) {
                rowMemory.add(key.heapBytesBeside(next) + MemoryBound.OVERHEAD);
                rows = new ArrayList<>(1);
                unread.put(key.copy(), rows);
            }
            rows.add(new WindowPartition.Row((Tuple) next, keys));
        }
        waiting = unread.values().iterator();
    }

    @Override
    public @Nullable Item next() {
        while (partition == null || row >= partition.size()) {
            if (!waiting.hasNext()) {
                return null;
            }
            turn(waiting.next());
        }
        Tuple tuple = partition.row(row);
        int width = window.width();
        @Nullable AttributeValue[] values = Arrays.copyOf(tuple.values(), width + results.size());
        for (int i = 0; i < results.size(); i++) {
            values[width + i] = results.get(i)[row];
        }
        row++;
        return new Tuple(values);
    }

    private void turn(List<WindowPartition.Row> rows) {
        context.execution().checkRunning();
        resultMemory.release();
        partition = new WindowPartition(rows, window.order(), context.arguments(), cancellationCheck);
        row = 0;
        results = new ArrayList<>();
        for (WindowCall call : window.calls()) {
            MemoryBound beside = new MemoryBound(context.execution(), "for window functions", CURE);
            try {
                AttributeValue[] column = WindowColumn.of(call, beside).over(partition);
                beside.release();
                results.add(held(call, column));
            } finally {
                beside.release();
            }
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private AttributeValue[] held(WindowCall call, AttributeValue[] column) {
        long bytes = HeapSize.references(column.length);
        for (int i = 0; i < column.length; i++) {
            bytes += i > 0 && column[i] == column[i - 1] ? 0 : WindowColumn.heapBytes(call.function(), column[i]);
        }
        resultMemory.add(bytes);
        return column;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void close() {
        waiting = List.<List<WindowPartition.Row>>of().iterator();
        partition = null;
        unread.clear();
        rowMemory.release();
        resultMemory.release();
    }
}
