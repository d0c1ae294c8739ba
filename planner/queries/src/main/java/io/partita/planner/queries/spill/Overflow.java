package io.partita.planner.queries.spill;

import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.read.page.ChainedCursor;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows for which a hash table has no room, divided by the hashes of their keys. Each part is worked on by itself
 * later, and may overflow again. For one thread; must be closed.
 */
public final class Overflow implements AutoCloseable {
    private static final int BITS = 5;
    public static final int PARTS = 1 << BITS;

    private final Execution execution;
    private final int level;
    private @Nullable RowFile @Nullable [] parts;
    private @Nullable SpillFile file;

    /** @param level how often the rows were divided before; each level divides them differently */
    public Overflow(Execution execution, int level) {
        this.execution = execution;
        this.level = level;
    }

    public int level() {
        return level;
    }

    /** Whether a row was added. */
    public boolean isUsed() {
        return parts != null;
    }

    /** The part of a key. */
    public int part(Object key) {
        long mixed = (key.hashCode() + level * 0x9E3779B97F4A7C15L) * 0xBF58476D1CE4E5B9L;
        return (int) (((mixed ^ (mixed >>> 31)) * 0x94D049BB133111EBL) >>> (Long.SIZE - BITS));
    }

    public boolean has(int part) {
        return parts != null && parts[part] != null;
    }

    public void add(Object key, Row row) {
        if (parts == null) {
            parts = new RowFile[PARTS];
            file = new SpillFile(execution);
        }
        int part = part(key);
        if (parts[part] == null) {
            parts[part] = new RowFile(file);
        }
        parts[part].add(row);
    }

    /** Ends the adding, and frees its buffers. */
    public void flush() {
        forEachFile(RowFile::flush);
    }

    private void forEachFile(Consumer<RowFile> action) {
        if (parts != null) {
            Stream.of(parts).filter(Objects::nonNull).forEach(action);
        }
    }

    /** The rows of a part in the order in which they came. Only once. */
    public Cursor<Row> drain(int part) {
        return has(part) ? parts[part].drain() : Cursor.empty();
    }

    /** What an operator makes of one part after the other. */
    public Cursor<Row> eachPart(IntFunction<Cursor<Row>> operator) {
        flush();
        return new ChainedCursor<>(IntStream.range(0, PARTS)
                .filter(this::has)
                .<Supplier<Cursor<Row>>>mapToObj(part -> () -> operator.apply(part))
                .toList());
    }

    @Override
    public void close() {
        forEachFile(RowFile::close);
    }
}
