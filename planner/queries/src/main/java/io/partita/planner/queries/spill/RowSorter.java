package io.partita.planner.queries.spill;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.memory.PackedRow;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A stable sort that writes sorted runs when its memory is full, and merges them. For one thread; must be closed. */
public final class RowSorter implements Cursor<Row> {
    /** Up to so many wanted rows are kept in a heap. */
    private static final int MAX_HEAP = 100_000;

    /** Each run that is merged has a chunk in memory. */
    private static final int MOST_MERGED = 64;

    private final Comparator<@Nullable AttributeValue[]> keyOrder;
    private final long kept;
    private final MemoryBound memory;
    private final CancellationCheck cancellationCheck;
    private final SpillFile file;
    private final List<RowFile> runs = new ArrayList<>();
    private final List<SortedRow> held = new ArrayList<>();

    /** Its head is the last of the wanted rows. Null unless few are wanted and they fit. */
    private @Nullable PriorityQueue<SortedRow> top;

    private @Nullable Supplier<@Nullable SortedRow> sorted;
    private @Nullable SortedRow current;
    private long count;

    /** @param rest the run that it comes from, or null */
    @SuppressWarnings("ArrayRecordComponent")
    private record SortedRow(
            @Nullable AttributeValue[] keys,
            long number,
            Row row,
            @Nullable Cursor<Row> rest,
            long heapBytes) {}

    /** @param kept how many of the first rows are wanted; more may come */
    public RowSorter(Comparator<@Nullable AttributeValue[]> keyOrder, long kept, MemoryBound memory) {
        this.keyOrder = keyOrder;
        this.kept = kept;
        this.memory = memory;
        this.cancellationCheck = new CancellationCheck(memory.execution());
        this.file = new SpillFile(memory.execution());
        this.top = kept <= MAX_HEAP ? new PriorityQueue<>(Collections.reverseOrder(this::compare)) : null;
    }

    private int compare(SortedRow left, SortedRow right) {
        cancellationCheck.step();
        int order = keyOrder.compare(left.keys, right.keys);
        return order != 0 ? order : Long.compare(left.number, right.number);
    }

    /** Takes a row, before the first is asked for. */
    public void add(@Nullable AttributeValue[] keys, Row row) {
        cancellationCheck.step();
        if (top != null && top.size() == kept) {
            if (keyOrder.compare(keys, top.element().keys) >= 0) {
                return;
            }
            memory.remove(top.remove().heapBytes());
        }
        if (memory.isFull()) {
            writeRun();
        }
        Row compact = memory.compact(row);
        SortedRow added =
                new SortedRow(keys, count++, compact, null, HeapSize.of(compact) + HeapSize.beside(compact, keys));
        memory.add(added.heapBytes());
        (top == null ? held : top).add(added);
    }

    /** Takes all rows of a cursor, and sorts them. If that fails, this is closed. */
    public RowSorter addAll(Cursor<Row> rows, Function<Row, @Nullable AttributeValue[]> keys) {
        try {
            for (Row row = rows.next(); row != null; row = rows.next()) {
                add(keys.apply(row), row);
            }
            sorted = sort();
            return this;
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /** Gives up each row that it returns, so that the next operator can use the memory. */
    private Supplier<@Nullable SortedRow> sortHeld() {
        if (top != null) {
            held.addAll(top);
            top = null;
        }
        held.sort(this::compare);
        Queue<SortedRow> rows = new ArrayDeque<>(held);
        held.clear();
        return () -> {
            SortedRow row = rows.poll();
            if (row != null) {
                memory.remove(row.heapBytes());
            }
            return row;
        };
    }

    private void writeRun() {
        write(sortHeld());
        memory.release();
    }

    private void write(Supplier<@Nullable SortedRow> rows) {
        RowFile run = new RowFile(file);
        runs.add(run);
        for (SortedRow row = rows.get(); row != null && run.size() / 2 < kept; row = rows.get()) {
            run.add(new Tuple(row.keys));
            run.add(row.row);
        }
        run.flush();
    }

    private Supplier<@Nullable SortedRow> sort() {
        if (runs.isEmpty()) {
            return sortHeld();
        }
        writeRun();
        while (runs.size() > MOST_MERGED) {
            // A whole pass keeps the runs in the order of their rows, and so the sort stable.
            for (int left = runs.size(); left > 0; left -= MOST_MERGED) {
                List<RowFile> some = List.copyOf(runs.subList(0, Math.min(left, MOST_MERGED)));
                write(merged(some));
                some.forEach(RowFile::close);
                runs.subList(0, some.size()).clear();
            }
        }
        return merged(runs);
    }

    private Supplier<@Nullable SortedRow> merged(List<RowFile> some) {
        PriorityQueue<SortedRow> heads = new PriorityQueue<>(this::compare);
        for (int i = 0; i < some.size(); i++) {
            readHead(some.get(i).drain(), i, heads);
        }
        return () -> {
            SortedRow head = heads.poll();
            if (head != null) {
                readHead(Objects.requireNonNull(head.rest), head.number, heads);
            }
            return head;
        };
    }

    private static void readHead(Cursor<Row> run, long number, Queue<SortedRow> heads) {
        if (run.next() instanceof Tuple keys) {
            heads.add(new SortedRow(keys.values(), number, Objects.requireNonNull(run.next()), run, 0));
        }
    }

    @Override
    public @Nullable Row next() {
        if (sorted == null) {
            sorted = sort();
        }
        current = sorted.get();
        return current == null ? null : PackedRow.unpacked(current.row);
    }

    /** What the latest row of {@link #next} was sorted by. */
    public @Nullable AttributeValue[] keys() {
        return Objects.requireNonNull(current).keys;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void close() {
        sorted = () -> null;
        top = null;
        held.clear();
        memory.release();
        runs.forEach(RowFile::close);
    }

    /** Returns the keys of the last wanted row so far, or null while any row may still be wanted. */
    public @Nullable AttributeValue @Nullable [] lastWanted() {
        return top != null && top.size() == kept ? top.element().keys : null;
    }
}
