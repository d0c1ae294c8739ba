package io.partita.planner.queries.memory;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import org.jspecify.annotations.Nullable;

/**
 * Counts what one operator holds in memory, and stops the statement before all of its operators hold too much. For one
 * thread at a time.
 */
public final class MemoryBound {
    /** The entry of a hash table, or a small object and its place in a list; counted with everything that is added. */
    public static final int OVERHEAD = 48;

    /** The heap beside the 48 MB that the classes and the least caches of a process take. */
    public static final long SPARE_HEAP =
            Math.max(16 << 20, Runtime.getRuntime().maxMemory() - (48 << 20));

    /** The part of the statement's bound from which on an operator packs its rows. */
    private static final int UNPACKED_SHARE = 16;

    /** Very many operators must not each take their eighth: from so many bytes of one statement on, they spill early. */
    private static final long CROWDED_HEAP = Runtime.getRuntime().maxMemory() / 8 * 3;

    private static final int CROWDED_SHARE = 256;

    /** An operator spills between rows. From so many bytes on, the rows at hand are too large to wait for that. */
    private static final long FULL_HEAP = Runtime.getRuntime().maxMemory() / 8 * 5;

    private final Execution execution;
    private final String purpose;
    private final String cure;
    private final boolean spills;
    private long held;

    /**
     * A bound.
     *
     * @param execution whose bound it is
     * @param purpose what the rows are held for: {@code to sort them}
     * @param cure what would need less
     */
    public MemoryBound(Execution execution, String purpose, String cure) {
        this(execution, purpose, cure, false);
    }

    /** The bound of an operator that goes on in temporary files when it {@link #isFull}, if the session allows them. */
    public static MemoryBound spilling(Execution execution, String purpose, String cure) {
        return new MemoryBound(
                execution, purpose, cure, execution.options().work().maxSpillBytes() > 0);
    }

    private MemoryBound(Execution execution, String purpose, String cure, boolean spills) {
        this.spills = spills;
        this.execution = execution;
        this.purpose = purpose;
        this.cure = cure;
    }

    /**
     * Holds something more.
     *
     * @param bytes on the heap: see {@link HeapSize}
     * @throws QueryException MEMORY_EXCEEDED if that is too much
     */
    public void add(long bytes) {
        grow(bytes + OVERHEAD);
    }

    /** As {@link #add}, without an entry of its own. */
    public void grow(long bytes) {
        if (bytes != 0) {
            require(hold(bytes));
        }
    }

    /**
     * Refuses more bytes than the whole statement may hold.
     *
     * @throws QueryException MEMORY_EXCEEDED
     */
    public void require(long bytes) {
        long most = execution.options().maxIntermediateBytes();
        if (bytes > most) {
            throw new QueryException(
                    QueryErrorCode.MEMORY_EXCEEDED,
                    "the statement would hold more than " + most + " bytes " + purpose + "; " + cure
                            + ", or raise maxIntermediateBytes");
        }
    }

    /** Whether further rows belong into temporary files. An operator gets half of the memory at most, and an eighth while the heap has room. */
    public boolean isFull() {
        long most = execution.options().maxIntermediateBytes();
        return spills
                && (held > most / 8
                        ? held > most / 2 || execution.held() > most
                        : held > most / CROWDED_SHARE && execution.held() > Math.max(most, CROWDED_HEAP));
    }

    public long held() {
        return held;
    }

    public Execution execution() {
        return execution;
    }

    /** The form in which to hold a row: a {@link PackedRow} if the operator holds much already. Counts nothing. */
    public Row compact(Row row) {
        return held + OVERHEAD > execution.options().maxIntermediateBytes() / UNPACKED_SHARE ? new PackedRow(row) : row;
    }

    /** Counts a value in the place of another, or of null. */
    public void replace(@Nullable AttributeValue before, AttributeValue after) {
        grow(HeapSize.of(after) - HeapSize.of(before));
    }

    /** A bound with the same purpose, which is released separately. */
    public MemoryBound sibling() {
        return new MemoryBound(execution, purpose, cure, spills);
    }

    /** Gives something up that was held. */
    public void remove(long bytes) {
        hold(-bytes - OVERHEAD);
    }

    /** Gives everything up. */
    public void release() {
        if (held != 0) {
            hold(-held);
        }
    }

    /** Returns what the statement holds that cannot spill. If this can, returns 0 until the heap is full. */
    private long hold(long bytes) {
        held += bytes;
        long all = execution.hold(bytes);
        if (!spills) {
            return execution.pin(bytes);
        }
        return all > FULL_HEAP && all / 2 > execution.options().maxIntermediateBytes() ? all : 0;
    }
}
