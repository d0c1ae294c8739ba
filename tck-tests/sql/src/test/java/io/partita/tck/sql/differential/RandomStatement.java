package io.partita.tck.sql.differential;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A statement that is the same in two databases but for what one of them cannot say, and but for hints.
 *
 * @param ordered whether its order is total
 * @param rounded whether it divides, so that only the first digits of numbers are to be the same
 * @param written the table that it writes to, or null if it is a query
 */
public record RandomStatement(
        String text,
        boolean ordered,
        boolean rounded,
        @Nullable RandomTable written) {
    private static final Pattern EITHER = Pattern.compile("\u0001([^\u0001]*)\u0002([^\u0001\u0003]*)\u0003");
    private static final Pattern HINTS = Pattern.compile("/\\*\\+[^*]*\\*/ ");

    static RandomStatement query(String text, boolean ordered, boolean rounded) {
        return new RandomStatement(text, ordered, rounded, null);
    }

    /** Whether it reads or writes a table, whose name may also be that of an alias or a column. */
    boolean uses(RandomTable table) {
        return Pattern.compile("(FROM|JOIN|INTO|UPDATE|USING)\\s+" + table.name() + "\\b")
                .matcher(text)
                .find();
    }

    /** Another text of the same sort. */
    RandomStatement with(String other) {
        return new RandomStatement(other, ordered, rounded, written);
    }

    /** How many more pieces that differ begin here than end. */
    static int opened(String character) {
        return character.equals("\u0001") ? 1 : character.equals("\u0003") ? -1 : 0;
    }

    /** A piece of text that differs. */
    static String either(String ours, String reference) {
        return "\u0001" + ours + "\u0002" + reference + "\u0003";
    }

    /** As it is asked here. */
    public String ours() {
        return HINTS.matcher(forced()).replaceAll("");
    }

    /** As it is asked here, away from the indexes. */
    String forced() {
        return alternative("$1");
    }

    /** As the reference database is asked. */
    String reference() {
        return HINTS.matcher(alternative("$2")).replaceAll("");
    }

    /** The innermost pieces first. */
    private String alternative(String group) {
        String chosen = text;
        for (Matcher piece = EITHER.matcher(chosen); piece.find(); piece = EITHER.matcher(chosen)) {
            chosen = piece.replaceAll(group);
        }
        return chosen;
    }
}
