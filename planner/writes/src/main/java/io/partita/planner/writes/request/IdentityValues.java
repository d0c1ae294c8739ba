package io.partita.planner.writes.request;

import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.Sequences;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.util.HashMap;
import java.util.Map;

/** The generated numbers of one statement or batch, taken from their sequences in blocks. For one thread. */
public final class IdentityValues implements RowDefaults.Numbering {
    private static final int LARGEST_BLOCK = 1_024;

    private final Sequences sequences;
    private final Execution execution;
    private final int rows;
    private final Map<String, Block> blocks = new HashMap<>();
    private final Map<String, Long> highest = new HashMap<>();

    /** @param end how many numbers of the sequence are taken when the block is used up */
    private record Block(Sequence sequence, long end, int size) {
        boolean isUsedUp() {
            return sequence.taken() == end;
        }
    }

    /**
     * Takes nothing yet.
     *
     * @param rows how many numbers are expected; after them, the blocks double in size
     */
    public IdentityValues(Sequences sequences, Execution execution, int rows) {
        this.execution = execution;
        this.sequences = sequences;
        this.rows = rows;
    }

    @Override
    public long next(IdentityColumn column) {

        try {
            return column.check(next(column.sequence()));
        } catch (QueryException failure) {
            if (failure.code() != QueryErrorCode.UNKNOWN_TABLE) {
                throw failure;
            }
            return column.check(next(column.sequenceIn(sequences)));
        }
    }

    @Override
    public long next(String sequence) {
        flush();
        Block block = blocks.get(sequence);
        if (block == null || block.isUsedUp()) {
            int size = block == null ? rows : (int) Math.min(2L * block.size(), LARGEST_BLOCK);
            Sequence taken = execution
                    .blocks()
                    .take(
                            sequence,
                            size,
                            Sequence.class,
                            () -> sequences.take(sequence, size, cost -> execution.addRequest(cost, 0, 0)));
            block = new Block(taken, taken.taken() + size, size);
        }
        blocks.put(sequence, new Block(block.sequence().after(1), block.end(), block.size()));
        execution.drawn().drew(sequence, block.sequence().next());
        return block.sequence().next();
    }

    @Override
    public void given(String sequence, long number) {
        highest.merge(sequence, number, Math::max);
        blocks.computeIfPresent(
                sequence, (name, block) -> block.isUsedUp() || block.sequence().next() <= number ? null : block);
    }

    /** Moves the sequences past the given numbers. */
    public void flush() {
        if (!highest.isEmpty()) {
            highest.forEach(sequences::pass);
            highest.clear();
        }
    }
}
