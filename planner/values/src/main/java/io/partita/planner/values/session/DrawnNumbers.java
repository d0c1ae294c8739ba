package io.partita.planner.values.session;

import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The last numbers that one connection has drawn from sequences, for CURRVAL and LASTVAL. Safe to share between threads. */
public final class DrawnNumbers {
    private final Map<String, Long> bySequence = new HashMap<>();
    private final Values earlier;
    private String last = "";

    /**
     * The numbers on their way between a driver and its session.
     *
     * @param last the sequence that was drawn from last, or empty
     */
    public record Values(Map<String, Long> bySequence, String last) {
        public static final Values NONE = new Values(Map.of(), "");
    }

    public DrawnNumbers() {
        this(Values.NONE);
    }

    /** Goes on from the numbers of a connection in another process. */
    public DrawnNumbers(Values earlier) {
        this.earlier = earlier;
    }

    /** Without those that it has begun with. */
    public synchronized Values own() {
        return bySequence.isEmpty() ? Values.NONE : new Values(Map.copyOf(bySequence), last);
    }

    public synchronized void add(Values later) {
        bySequence.putAll(later.bySequence());
        last = later.last().isEmpty() ? last : later.last();
    }

    public synchronized void clear() {
        bySequence.clear();
        last = "";
    }

    public synchronized void drew(String sequence, long number) {
        last = key(sequence);
        bySequence.put(last, number);
    }

    /** Notes SETVAL, which does not change the sequence that LASTVAL means. */
    public synchronized void set(String sequence, long number) {
        bySequence.put(key(sequence), number);
    }

    /**
     * The last number of a sequence.
     *
     * @param sequence null for the one that was drawn from last
     */
    public synchronized long current(@Nullable String sequence) {
        String name = sequence != null ? key(sequence) : last.isEmpty() ? earlier.last() : last;
        Long number = bySequence.getOrDefault(name, earlier.bySequence().get(name));
        if (number == null) {
            throw new QueryException(
                    QueryErrorCode.NOTHING_DRAWN,
                    "this session has drawn no number " + (sequence == null ? "" : "from " + sequence + " ")
                            + "yet; call NEXTVAL first, or write INSERT … RETURNING");
        }
        return number;
    }

    private static String key(String sequence) {
        return sequence.toLowerCase(Locale.ROOT);
    }
}
