package io.partita.planner.queries.spill;

import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A growing list of rows: the first in memory, the others in a temporary file. For one thread; must be closed. */
public final class RowSpool implements AutoCloseable {
    private final MemoryBound memory;
    private final List<Row> held = new ArrayList<>();
    private @Nullable RowFile rest;

    public RowSpool(MemoryBound memory) {
        this.memory = memory;
    }

    public void add(Row row) {
        if (rest == null && memory.isFull()) {
            rest = new RowFile(new SpillFile(memory.execution()));
        }
        if (rest == null) {
            memory.add(HeapSize.of(row));
            held.add(row);
        } else {
            rest.add(row);
        }
    }

    public long size() {
        return held.size() + (rest == null ? 0 : rest.size());
    }

    public Row get(long row) {
        if (row < held.size()) {
            return held.get((int) row);
        }
        RowFile file = Objects.requireNonNull(rest);
        long before = file.excessBytes();
        Row found = file.get(row - held.size());
        memory.grow(file.excessBytes() - before);
        return found;
    }

    /** Forgets all rows. It can be filled again. */
    @Override
    public void close() {
        held.clear();
        memory.release();
        if (rest != null) {
            rest.close();
            rest = null;
        }
    }
}
