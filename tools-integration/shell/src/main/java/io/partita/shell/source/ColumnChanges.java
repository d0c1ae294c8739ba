package io.partita.shell.source;

import io.partita.shell.print.ValueText;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Notes the fields of a CSV column whose values are not what they spell, such as N/A read as NULL. It keeps the first field of each kind.
 */
final class ColumnChanges {
    private enum ChangeKind {
        SPELLING,
        DECIMAL_SIGN,
        NULL_WORD,
        ESCAPE
    }

    private final String column;
    private final Map<ChangeKind, String> notes = new EnumMap<>(ChangeKind.class);

    ColumnChanges(String column) {
        this.column = column;
    }

    /** Looks at a field that was read as a missing number, or as a number although no type was given. */
    void guessedType(String text, @Nullable BigDecimal number, DecimalStyle style, long line) {
        ChangeKind kind = number == null ? ChangeKind.NULL_WORD : ChangeKind.SPELLING;
        if (!notes.containsKey(kind) && (number == null || losesSpelling(text, style))) {
            add(kind, text, line, words(number) + "; " + ColumnType.TEXT.optionFor(column) + " keeps the text");
        }
    }

    /** Codes look like exponents, versions like fractions that end in zero, and lists like groups of thousands. */
    private static boolean losesSpelling(String text, DecimalStyle style) {
        boolean hasPoint = text.indexOf('.') >= 0;
        return text.indexOf('e') >= 0
                || text.indexOf('E') >= 0
                || text.equals("-0")
                || (style == DecimalStyle.POINT && (hasPoint ? text.endsWith("0") : text.indexOf(',') >= 0));
    }

    /** Looks at a number whose decimal sign was neither given nor proved by its own column. */
    void guessedSign(String text, BigDecimal number, DecimalStyle style, char separator, long line) {
        // A decimal point is no guess in a file whose separator is the comma.
        boolean isOpen =
                text.indexOf(',') >= 0 || (text.indexOf('.') >= 0 && (style == DecimalStyle.COMMA || separator != ','));
        if (isOpen && !notes.containsKey(ChangeKind.DECIMAL_SIGN)) {
            BigDecimal other = style.other().number(text);
            add(
                    ChangeKind.DECIMAL_SIGN,
                    text,
                    line,
                    words(number)
                            + (other == null
                                    ? "; " + ColumnType.TEXT.optionFor(column) + " keeps the text"
                                    : "; --decimal " + style.other().sign() + " reads " + words(other)));
        }
    }

    void unescaped(String text, long line) {
        if (!notes.containsKey(ChangeKind.ESCAPE)) {
            add(ChangeKind.ESCAPE, text, line, "an escaped formula, without the first '; --raw-text keeps it");
        }
    }

    private static String words(@Nullable BigDecimal number) {
        return number == null ? "NULL" : ValueText.of(number.stripTrailingZeros());
    }

    private void add(ChangeKind kind, String text, long line, String result) {
        notes.put(
                kind,
                "column " + column + ": " + new ColumnEvidence.Sighting(line, text).words() + ", which was read as "
                        + result);
    }

    List<String> notes() {
        return notes.values().stream().distinct().toList();
    }
}
