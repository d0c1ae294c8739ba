package io.partita.planner.model.session;

import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The last numbers that one connection has drawn from sequences, for CURRVAL and LASTVAL. Safe to share between threads. */
public final class DrawnNumbers {
    private final Map<String, Long> bySequence = new HashMap<>();
    private @Nullable String last;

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
        Long number = bySequence.get(sequence == null ? last : key(sequence));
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
