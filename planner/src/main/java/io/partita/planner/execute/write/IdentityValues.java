package io.partita.planner.execute.write;

import io.partita.planner.model.catalog.Sequence;
import io.partita.planner.model.catalog.Sequences;
import io.partita.planner.model.session.Execution;
import org.jspecify.annotations.Nullable;

/** The generated numbers of one statement or batch, taken from their sequence in blocks. For one thread. */
final class IdentityValues {
    private static final int LARGEST_BLOCK = 1_024;

    private final Sequences sequences;
    private final Execution execution;
    private @Nullable Sequence block;
    private int nextSize;
    private int left;

    /**
     * Takes nothing yet.
     *
     * @param rows how many numbers are expected; after them, the blocks double in size
     */
    IdentityValues(Sequences sequences, Execution execution, int rows) {
        this.execution = execution;
        this.sequences = sequences;
        this.nextSize = rows;
    }

    long next(String sequence) {
        if (block == null || left == 0) {
            block = sequences.take(sequence, nextSize, cost -> execution.addRequest(cost, 0, 0));
            left = nextSize;
            nextSize = (int) Math.min(2L * nextSize, LARGEST_BLOCK);
        }
        long number = block.next();
        block = block.after(1);
        left--;
        return number;
    }
}
