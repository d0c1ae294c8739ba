package io.partita.planner.catalog.names;

import io.partita.engine.api.error.EditDistance;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells a likely slip of a known name from a different name. */
public final class Misspellings {
    /** Shorter names, such as pk and sk, differ in one letter on purpose. */
    private static final int SHORTEST_WITH_ONE_SLIP = 3;

    private static final int SHORTEST_WITH_TWO_SLIPS = 7;

    /** The edit distance takes quadratic time, and people do not type longer names. */
    private static final int LONGEST = 128;

    private static final Pattern SEPARATORS = Pattern.compile("[-_ ]");
    private static final Pattern DIGITS = Pattern.compile("[0-9]");

    private Misspellings() {}

    /** The nearest of the known names that the written one is a likely slip of. */
    public static Optional<String> intended(String written, Collection<String> known) {
        return nearest(
                written, known.stream().filter(name -> isSlip(written, name)).toList());
    }

    /** The known name with the least edit distance. */
    static Optional<String> nearest(String written, Collection<String> known) {
        return written.length() > LONGEST ? Optional.empty() : EditDistance.nearest(written, known, LONGEST);
    }

    /** Whether the names differ only in case, in separators or by a typing error. Numbered names are different names. */
    public static boolean isSlip(String written, String known) {
        if (written.length() > LONGEST || known.length() > LONGEST || written.equals(known)) {
            return false;
        }
        String one = without(SEPARATORS, written.toLowerCase(Locale.ROOT));
        String other = without(SEPARATORS, known.toLowerCase(Locale.ROOT));
        int length = Math.max(one.length(), other.length());
        return switch (EditDistance.between(one, other, 2)) {
            case 0 -> true;
            case 1 -> differInLetters(one, other) && (length >= SHORTEST_WITH_ONE_SLIP || areSwapped(one, other));
            // Two replaced letters or an affix make another word, as in createdAt and createdBy, or order and orderId.
            case 2 ->
                differInLetters(one, other)
                        && length >= SHORTEST_WITH_TWO_SLIPS
                        && one.length() != other.length()
                        && !one.contains(other)
                        && !other.contains(one);
            default -> false;
        };
    }

    private static boolean differInLetters(String one, String other) {
        return !without(DIGITS, one).equals(without(DIGITS, other));
    }

    private static boolean areSwapped(String one, String other) {
        return other.contentEquals(new StringBuilder(one).reverse());
    }

    private static String without(Pattern characters, String name) {
        return characters.matcher(name).replaceAll("");
    }
}
