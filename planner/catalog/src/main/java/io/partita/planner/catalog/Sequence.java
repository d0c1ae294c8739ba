package io.partita.planner.catalog;

import io.partita.engine.api.system.StoredNames;
import io.partita.parser.syntax.Statement;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The numbers {@code start}, {@code start + increment} and so on.
 *
 * @param name in lower case: names of sequences ignore case
 * @param taken how many of the numbers are given out
 * @param spelling the name in the case of its creation; null if a release before 0.6.0 has created it
 */
public record Sequence(
        String name,
        long start,
        long increment,
        long taken,
        Limits limits,
        @Nullable String spelling) {
    public Sequence {
        name = name.toLowerCase(Locale.ROOT);
    }

    /**
     * The range of a sequence.
     *
     * @param first where RESTART goes back to
     * @param cycles whether it goes on at one end after it has passed the other
     */
    public record Limits(long first, long min, long max, boolean cycles) {}

    /** A sequence that is only bound by BIGINT. */
    public Sequence(String name, long start, long increment, long taken) {
        this(name, start, increment, taken, new Limits(start, Long.MIN_VALUE, Long.MAX_VALUE, false), null);
    }

    /** Its name for a client that minds the case, without the prefix of a temporary table. */
    public String shown() {
        return StoredNames.shown(Objects.requireNonNullElse(spelling, name));
    }

    /** Whether a name that has found it also has its case. */
    public boolean isSpelt(String other) {
        return spelling == null || spelling.equals(other) || shown().equals(other);
    }

    /**
     * The number that is given out next.
     *
     * @throws QueryException SEQUENCE_EXHAUSTED after its limit, or NUMBER_OUT_OF_RANGE if that is the one of BIGINT
     */
    public long next() {
        long end = increment > 0 ? limits.max() : limits.min();
        BigInteger count = BigInteger.valueOf(taken);
        BigInteger firstRound = numbers(start, end);
        if (count.compareTo(firstRound) < 0) {
            return start + taken * increment;
        } else if (!limits.cycles()) {
            throw new QueryException(
                    end == Long.MAX_VALUE ? QueryErrorCode.NUMBER_OUT_OF_RANGE : QueryErrorCode.SEQUENCE_EXHAUSTED,
                    "the sequence " + name + " has passed " + end + "; ALTER SEQUENCE .. RESTART WITH sets it back");
        }
        long begin = increment > 0 ? limits.min() : limits.max();
        return begin + count.subtract(firstRound).mod(numbers(begin, end)).longValue() * increment;
    }

    /** How many numbers it has from one to another. */
    BigInteger numbers(long from, long to) {
        BigInteger distance = BigInteger.valueOf(to).subtract(BigInteger.valueOf(from));
        return distance.signum() * Long.signum(increment) < 0
                ? BigInteger.ZERO
                : distance.divide(BigInteger.valueOf(increment)).add(BigInteger.ONE);
    }

    /** The same after more numbers are given out. */
    public Sequence after(long numbers) {
        return new Sequence(name, start, increment, taken + numbers, limits, spelling);
    }

    public Sequence named(String other) {
        return new Sequence(other, start, increment, taken, limits, other);
    }

    /**
     * The same at another number.
     *
     * @param isTaken whether that number counts as given out
     * @throws QueryException NUMBER_OUT_OF_RANGE
     */
    public Sequence at(long number, boolean isTaken) {
        requireInRange(number);
        return new Sequence(name, number, increment, isTaken ? 1 : 0, limits, spelling);
    }

    private void requireInRange(long number) {
        if (number < limits.min() || number > limits.max()) {
            throw new QueryException(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE,
                    number + " is outside the range of the sequence " + name + ", " + limits.min() + " to "
                            + limits.max());
        }
    }

    /** The same with the options of ALTER SEQUENCE. It goes on after the last number that it has given out. */
    public Sequence with(Statement.Numbering options) {
        Limits changed = new Limits(
                options.start().orElse(limits.first()),
                options.min().orElse(limits.min()),
                options.max().orElse(limits.max()),
                options.cycles().orElse(limits.cycles()));
        Sequence other = new Sequence(name, start, options.increment().orElse(increment), 0, changed, spelling);
        options.start().ifPresent(other::requireInRange);
        if (options.restarts()) {
            return other.at(options.restart().orElse(changed.first()), false);
        }
        return taken == 0 ? other.at(start, false) : other.at(last(), true);
    }

    /** The number that was given out last, of a sequence that has given one. */
    public long last() {
        long given = limits.cycles()
                ? taken
                : numbers(start, increment > 0 ? limits.max() : limits.min())
                        .min(BigInteger.valueOf(taken))
                        .longValue();
        return after(given - taken - 1).next();
    }

    /** A new sequence. An ascending one begins at 1 and a descending one at -1, unless the options say otherwise. */
    public static Sequence of(String name, Statement.Numbering options) {
        long increment = options.increment().orElse(1L);
        long start =
                options.start().or(increment > 0 ? options::min : options::max).orElse(increment > 0 ? 1L : -1L);
        boolean cycles = options.cycles().orElse(false);
        Limits limits = new Limits(
                start,
                options.min().orElse(cycles && increment > 0 ? Math.min(1, start) : Long.MIN_VALUE),
                options.max().orElse(cycles && increment < 0 ? Math.max(-1, start) : Long.MAX_VALUE),
                cycles);
        return new Sequence(name, start, increment, 0, limits, name).at(start, false);
    }
}
