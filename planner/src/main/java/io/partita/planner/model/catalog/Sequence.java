package io.partita.planner.model.catalog;

import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import java.util.Locale;

/**
 * The numbers {@code start}, {@code start + increment} and so on.
 *
 * @param name in lower case: names of sequences ignore case
 * @param taken how many of the numbers are given out
 */
public record Sequence(String name, long start, long increment, long taken) {
    public Sequence {
        name = name.toLowerCase(Locale.ROOT);
    }

    /**
     * The number that is given out next.
     *
     * @throws QueryException NUMBER_OUT_OF_RANGE if no BIGINT holds it
     */
    public long next() {
        try {
            return Math.addExact(start, Math.multiplyExact(taken, increment));
        } catch (ArithmeticException overflow) {
            throw QueryException.of(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE,
                    "the sequence " + name + " has passed " + Long.MAX_VALUE
                            + "; ALTER SEQUENCE .. RESTART WITH sets it back",
                    overflow);
        }
    }

    /** The same after more numbers are given out. */
    public Sequence after(long numbers) {
        return new Sequence(name, start, increment, taken + numbers);
    }
}
