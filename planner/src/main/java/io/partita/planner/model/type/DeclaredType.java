package io.partita.planner.model.type;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The type of a column as the table keeps it in one text: {@code VARCHAR(20) (NOT NULL)}. Writes keep a declaration that
 * says in parentheses whether NULL is allowed. Without that, lengths, ranges and NOT NULL are documentation only.
 *
 * @param text as it was declared: {@code VARCHAR(20)}
 * @param isKept whether writes keep what the declaration says
 * @param isRequired whether it is NOT NULL
 * @param byDefault what fills the column, or null; kept after the parentheses
 */
public record DeclaredType(
        String text,
        boolean isKept,
        boolean isRequired,
        @Nullable ColumnDefault byDefault) {
    private static final String REQUIRED = " (NOT NULL)";
    private static final String OPTIONAL = " (NULL)";

    private static final Pattern KEPT = Pattern.compile(" \\((NOT )?NULL\\)(?: |$)");

    /** A declaration without a default. */
    public DeclaredType(String text, boolean isKept, boolean isRequired) {
        this(text, isKept, isRequired, null);
    }

    /** A declaration that writes keep. */
    public static DeclaredType kept(String text, boolean isRequired) {
        return new DeclaredType(text, true, isRequired);
    }

    /** The declaration that a table keeps as this text. */
    public static DeclaredType of(String stored) {
        Matcher kept = KEPT.matcher(stored);
        return kept.find()
                ? kept(stored.substring(0, kept.start()), kept.group(1) != null)
                        .with(ColumnDefault.of(stored.substring(kept.end())))
                : new DeclaredType(stored, false, false);
    }

    /** The same declaration with another default, or with none. Writes keep a declaration that has one. */
    public DeclaredType with(@Nullable ColumnDefault other) {
        return new DeclaredType(text, isKept || other != null, isRequired, other);
    }

    /** The text that a table keeps. */
    public String stored() {
        return isKept
                ? text + (isRequired ? REQUIRED : OPTIONAL) + (byDefault == null ? "" : " " + byDefault.stored())
                : text;
    }

    /** The name of the type, without length or precision. */
    public String name() {
        int arguments = text.indexOf('(');
        return arguments < 0 ? text : text.substring(0, arguments).strip();
    }

    /** Length, or precision and scale; empty if the declaration has none. */
    public List<Integer> arguments() {
        int begin = text.indexOf('(');
        int end = text.indexOf(')', begin + 1);
        List<Integer> arguments = new ArrayList<>();
        if (begin >= 0 && end > begin) {
            for (String argument : text.substring(begin + 1, end).split(",", -1)) {
                arguments.add(Integer.valueOf(argument.strip()));
            }
        }
        return arguments;
    }
}
