package io.partita.planner.execute.read;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.execute.memory.HeapSize;
import io.partita.planner.execute.memory.PackedRow;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import org.jspecify.annotations.Nullable;

/**
 * Counts what one operator holds in memory, and stops the statement before all of its operators hold too much. For one
 * thread at a time.
 */
public final class MemoryBound {
    /** The entry of a hash table, or a small object and its place in a list; counted with everything that is added. */
    public static final int OVERHEAD = 48;

    /** The part of the statement's bound from which on an operator packs its rows. */
    private static final int UNPACKED_SHARE = 16;

    private final Execution execution;
    private final String purpose;
    private final String cure;
    private long held;

    /**
     * A bound.
     *
     * @param execution whose bound it is
     * @param purpose what the rows are held for: {@code to sort them}
     * @param cure what would need less
     */
    public MemoryBound(Execution execution, String purpose, String cure) {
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
        long most = execution.options().maxIntermediateBytes();
        if (bytes != 0 && hold(bytes) > most) {
            throw new QueryException(
                    QueryErrorCode.MEMORY_EXCEEDED,
                    "the statement would hold more than " + most + " bytes " + purpose + "; " + cure
                            + ", or raise maxIntermediateBytes");
        }
    }

    /** The form in which to hold a row: a {@link PackedRow} if the operator holds much already. Counts nothing. */
    public Item compact(Item row) {
        return held + OVERHEAD > execution.options().maxIntermediateBytes() / UNPACKED_SHARE ? new PackedRow(row) : row;
    }

    /** Counts a value in the place of another, or of null. */
    public void replace(@Nullable AttributeValue before, AttributeValue after) {
        grow(HeapSize.of(after) - HeapSize.of(before));
    }

    /** A bound with the same purpose, which is released separately. */
    public MemoryBound sibling() {
        return new MemoryBound(execution, purpose, cure);
    }

    /** Gives something up that was held. */
    public void remove(long bytes) {
        hold(-bytes - OVERHEAD);
    }

    /** Gives everything up. */
    public void release() {
        hold(-held);
    }

    private long hold(long bytes) {
        held += bytes;
        return execution.hold(bytes);
    }
}
