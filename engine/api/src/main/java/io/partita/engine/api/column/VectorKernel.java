package io.partita.engine.api.column;

import org.jspecify.annotations.Nullable;

/** A loop that computes an expression for the usual values. For one thread. */
@FunctionalInterface
public interface VectorKernel {

    /** A vector that has {@link ValueVector#OTHER} for each row that is left open, and is a new one if it has any. Returns null if all rows are. */
    @Nullable
    ValueVector of(RowBatch batch);

    /** The rows for which a predicate is true, if one loop finds all of them; otherwise null. */
    default int @Nullable [] trueRows(RowBatch batch) {
        return null;
    }
}
