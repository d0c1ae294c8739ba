package io.partita.planner.writes.schema.draft;

import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.Sequences;
import io.partita.planner.values.error.QueryException;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * A sequence that a draft has altered, while other clients go on drawing from it.
 *
 * @param before as the draft has found it
 * @param after as the draft has it
 * @param firstDrawn the first number that the draft has drawn from its own copy, or null
 */
record AlteredSequence(
        Sequence before, Sequence after, @Nullable Long firstDrawn) {
    /** The most numbers that are left to other clients between the last look and the commit. */
    private static final long MOST_RESERVED = 1_000;

    /** Returns the write for the commit, or null if the draft and another client may have drawn the same number. */
    @Nullable
    WriteRequest over(Sequence now) {
        if (!now.equals(before.after(now.taken() - before.taken()))
                || before.limits().cycles()) {
            return null;
        }
        BigInteger step = BigInteger.valueOf(before.increment());
        BigInteger own = firstDrawn == null ? next(after) : BigInteger.valueOf(firstDrawn);
        BigInteger ahead = own.subtract(next(now)).multiply(BigInteger.valueOf(step.signum()));
        if (isSetBack()) {
            return put(after, Long.MAX_VALUE);
        } else if (ahead.signum() >= 0) {
            BigInteger room = ahead.divide(step.abs()).min(BigInteger.valueOf(Long.MAX_VALUE - now.taken()));
            return put(after, now.taken() + room.longValue());
        } else if (now.taken() == before.taken() || firstDrawn != null) {
            return null;
        }
        Sequence reserved = now.after(Math.min(MOST_RESERVED, (now.taken() - before.taken()) / 2));
        try {
            return put(after.at(reserved.last(), true), reserved.taken());
        } catch (QueryException beyondNewLimit) {
            return null;
        }
    }

    /** Whether the draft goes on with a number that had been given out. It wants those again, whoever has drawn them. */
    private boolean isSetBack() {
        BigInteger own = firstDrawn == null ? next(after) : BigInteger.valueOf(firstDrawn);
        BigInteger given = next(before).subtract(BigInteger.valueOf(before.increment()));
        return own.compareTo(given) * Long.signum(before.increment()) <= 0;
    }

    private static BigInteger next(Sequence sequence) {
        return BigInteger.valueOf(sequence.taken())
                .multiply(BigInteger.valueOf(sequence.increment()))
                .add(BigInteger.valueOf(sequence.start()));
    }

    private WriteRequest put(Sequence sequence, long mostTaken) {
        return new WriteRequest.Put(
                SystemTable.SEQUENCES.tableName(),
                Sequences.item(sequence),
                WriteOptions.onlyIf(Sequences.stillDefined(before, mostTaken)));
    }
}
