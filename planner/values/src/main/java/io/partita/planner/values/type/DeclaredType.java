package io.partita.planner.values.type;

import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.ColumnDefinition.Nullability;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The declared type of a column. Unless writes keep the declaration, its lengths and ranges are documentation only.
 *
 * @param text as it was declared: {@code VARCHAR(20)}
 * @param isKept whether writes keep what the declaration says
 * @param isRequired whether it is NOT NULL
 */
public record DeclaredType(String text, boolean isKept, boolean isRequired) {

    /** A type that is only named. */
    public static DeclaredType of(String text) {
        return new DeclaredType(text, false, false);
    }

    /** The type of a declared column. */
    public static DeclaredType of(ColumnDefinition column) {
        return new DeclaredType(
                column.typeName(),
                column.nullability() != Nullability.UNCHECKED,
                column.nullability() == Nullability.NOT_NULL);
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
                try {
                    arguments.add(Integer.valueOf(argument.strip()));
                } catch (NumberFormatException notOfSql) {
                    // A program has declared it through the store, and it must not keep the table from being used.
                    return List.of();
                }
            }
        }
        return arguments;
    }

    /**
     * The text of an array, with the type of its elements in parentheses.
     *
     * @param isTyped whether writes convert the elements of a list, and not only those of a text
     */
    public static String array(String element, boolean isTyped) {
        return (isTyped ? "ARRAY(" : "LIST(") + element + ")";
    }

    /** The type of the elements of an array, or null. */
    public @Nullable DeclaredType element() {
        boolean hasOne = (text.startsWith("ARRAY(") || text.startsWith("LIST("))
                && text.endsWith(")")
                && arguments().isEmpty();
        return hasOne ? of(text.substring(text.indexOf('(') + 1, text.length() - 1)) : null;
    }

    public boolean isTypedArray() {
        return text.startsWith("ARRAY(") && element() != null;
    }

    /** The type as statements and messages spell it. */
    public String shown() {
        DeclaredType element = element();
        return element == null ? text : isTypedArray() ? element.text() + "[]" : name();
    }
}
