package io.partita.engine.api.reduction;

import io.partita.engine.api.error.StoreException;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Asks a Query or Scan for the results of a reducer in place of its items. It is an offer: any store may answer with
 * the stored items, for the whole page or for some partitions. Counts and consumed units are those of the stored items.
 *
 * @param megabytes of entries that the page may evaluate, from 1 to {@link #MAX_MEGABYTES}, or to {@link #MAX_IN_PROCESS} if no network is between
 */
public record Reduction(Reducer reducer, int megabytes) {
    public static final int MAX_MEGABYTES = 16;

    /** Such a page has no request that could time out, and ends when its statement is cancelled. */
    public static final int MAX_IN_PROCESS = 128;

    /** The header of a request that carries the {@link #text}. */
    public static final String HEADER = "X-Partita-Reduction";

    private static final Pattern TEXT = Pattern.compile("([1-9][0-9]?) ([A-Za-z0-9+/=]+)");

    public Reduction {
        if (megabytes < 1 || megabytes > MAX_IN_PROCESS) {
            throw new IllegalArgumentException("a page has 1 to " + MAX_IN_PROCESS + " megabytes, not " + megabytes);
        }
    }

    /**
     * The megabytes, a space, and the reducer in Base64. A session may have made the offer for its own process, although the policy of its user
     * needs a request to judge.
     *
     * @return null if the reducer cannot travel
     */
    public @Nullable String text() {
        try {
            byte[] encoded = reducer.encoded();
            return encoded.length > Reducer.MAX_BYTES
                    ? null
                    : Math.min(megabytes, MAX_MEGABYTES) + " "
                            + Base64.getEncoder().encodeToString(encoded);
        } catch (StoreException cannotTravel) {
            return null;
        }
    }

    /**
     * The reduction of a {@link #text}.
     *
     * @throws StoreException VALIDATION if it is none
     */
    public static Reduction parse(String text) {
        Matcher parts = TEXT.matcher(text);
        try {
            if (parts.matches() && Integer.parseInt(parts.group(1)) <= MAX_MEGABYTES) {
                return new Reduction(
                        Reducer.of(Base64.getDecoder().decode(parts.group(2))), Integer.parseInt(parts.group(1)));
            }
        } catch (IllegalArgumentException malformed) {
            // Refused below.
        }
        throw StoreException.validation("The header " + HEADER + " is a number of megabytes from 1 to " + MAX_MEGABYTES
                + ", a space, and Base64");
    }
}
