package io.partita.shell.source;

import io.partita.shell.json.DynamoValues;
import io.partita.shell.json.JsonValues;
import io.partita.shell.print.FormulaEscape;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A column of a CSV file, which turns its fields into values.
 *
 * <p>A column of type AUTO decides by all its fields: if every value is a JSON map or list, it holds those; if every value without
 * quotes is a number or a boolean, those are read as such, and those in quotes as text; otherwise everything is text. Thus {@code 007}
 * or one {@code soon} keep a column text.
 */
final class CsvColumn {
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d{1,2})([./-])(\\d{1,2})\\2(\\d{4}|\\d{2})( .*|)");
    private static final int YEAR_DIGITS = 4;

    private final String name;
    private final ColumnType type;
    private final CsvDialect dialect;
    private final ColumnEvidence evidence = new ColumnEvidence();
    private final ColumnChanges changes;
    private ColumnType found = ColumnType.AUTO;
    private DecimalStyle decimals = DecimalStyle.POINT;
    private boolean isSignGuessed;

    /**
     * What a whole file has in common.
     *
     * @param nullText what stands for NULL without quotes
     * @param isSignGiven whether the caller has named the decimal sign
     * @param rawText whether text keeps the apostrophe that escapes a formula
     */
    record CsvDialect(char separator, QuoteStyle quotes, String nullText, boolean isSignGiven, boolean rawText) {
        /** Removes the escape of a formula, but only in a file that is quoted as an export is. */
        CsvField restored(CsvField field) {
            return rawText || quotes != QuoteStyle.TEXTS || !field.quoted()
                    ? field
                    : new CsvField(FormulaEscape.restored(field.text()), true);
        }

        boolean isNull(CsvField field) {
            return !field.quoted() && field.content().equals(nullText);
        }

        boolean isAbsent(CsvField field) {
            return field.isAbsent()
                    || (quotes == QuoteStyle.EVERYWHERE && field.text().isEmpty());
        }
    }

    CsvColumn(String name, ColumnType type, CsvDialect dialect) {
        this.name = name;
        this.type = type;
        this.dialect = dialect;
        this.changes = new ColumnChanges(name);
    }

    String name() {
        return name;
    }

    ColumnEvidence evidence() {
        return evidence;
    }

    ColumnChanges changes() {
        return changes;
    }

    /**
     * Returns the field that proves this decimal sign, or null. A column that is declared as text proves nothing. One that is declared
     * as numbers reads its other fields although some are no numbers, so those do not spoil the proof.
     */
    ColumnEvidence.@Nullable Sighting proof(DecimalStyle style) {
        if (type == ColumnType.NUMBER) {
            return evidence.proofOfMost(style);
        }
        return type == ColumnType.AUTO ? evidence.proof(style) : null;
    }

    void sample(CsvField field, long line) {
        if (!dialect.isAbsent(field) && !dialect.isNull(field)) {
            evidence.add(field, dialect.quotes().saysText(field, dialect.separator()), line);
        }
    }

    /** Decides what the column holds, after the sample. */
    void settle(DecimalStyle style, boolean isAmbiguous) {
        decimals = style;
        isSignGuessed = !dialect.isSignGiven() && proof(style) == null;
        if (type != ColumnType.AUTO) {
            found = type;
        } else if (evidence.isEmpty()) {
            found = ColumnType.TEXT;
        } else if (evidence.isDocuments()) {
            found = ColumnType.JSON;
        } else if (evidence.isDottedDates()) {
            found = ColumnType.DATE;
        } else {
            found = evidence.isLiterals(style) && !isAmbiguous && !evidence.hasCodes()
                    ? ColumnType.NUMBER
                    : ColumnType.TEXT;
        }
    }

    /** Whether the column was read as text by its look. */
    boolean isFoundText() {
        return type == ColumnType.AUTO && found == ColumnType.TEXT;
    }

    boolean isFoundDate() {
        return type == ColumnType.AUTO && found == ColumnType.DATE;
    }

    boolean isDeclaredText() {
        return type == ColumnType.TEXT;
    }

    /** Whether fields have to be numbers because the caller says so. */
    boolean isDeclaredNumber() {
        return type == ColumnType.NUMBER;
    }

    boolean isAbsent(CsvField field) {
        return dialect.isAbsent(field)
                || (field.text().isBlank()
                        && type != ColumnType.AUTO
                        && type != ColumnType.TEXT
                        && type != ColumnType.BINARY);
    }

    /**
     * The value of a field that is not absent.
     *
     * @throws IllegalArgumentException if the field cannot have the column's type
     */
    @Nullable
    Object value(CsvField written, long line) {
        CsvField field = dialect.restored(written);
        if (!field.equals(written)) {
            changes.unescaped(written.text(), line);
        }
        if (dialect.isNull(field)) {
            return null;
        }
        String text = field.content();
        return switch (found) {
            case AUTO, TEXT -> text;
            case NUMBER -> type == ColumnType.AUTO ? literal(field, line) : number(text, line);
            case DATE -> date(text);
            case BOOLEAN -> truth(text);
            case JSON -> dialect.quotes() == QuoteStyle.EVERYWHERE ? DynamoValues.untyped(json(text)) : json(text);
            case BINARY -> binary(text);
            case STRING_SET -> set("SS", text);
            case NUMBER_SET -> set("NS", text);
            case BINARY_SET -> set("BS", text);
        };
    }

    private @Nullable Object literal(CsvField field, long line) {
        String text = field.content();
        if (dialect.quotes().saysText(field, dialect.separator())) {
            return text;
        }
        return ColumnEvidence.isBoolean(text) ? (Object) text.equalsIgnoreCase("true") : number(text, line);
    }

    private @Nullable BigDecimal number(String text, long line) {
        BigDecimal number = decimals.number(type == ColumnType.NUMBER ? withoutZeros(text) : text);
        if (number == null && !ColumnEvidence.isMissingNumber(text)) {
            throw new IllegalArgumentException(
                    column() + ColumnEvidence.excerpt(text) + " is not a number" + style(text));
        }
        if (type == ColumnType.AUTO || number == null) {
            changes.guessedType(text, number, decimals, line);
        }
        if (isSignGuessed && number != null) {
            changes.guessedSign(text, number, decimals, dialect.separator(), line);
        }
        return number;
    }

    /** Zeros before a number say that it is a text, unless the caller knows better. */
    private static String withoutZeros(String text) {
        int start = 0;
        while (start + 1 < text.length() && text.charAt(start) == '0' && Character.isDigit(text.charAt(start + 1))) {
            start++;
        }
        return text.substring(start);
    }

    /** Advice for a number that the other style has. */
    private String style(String text) {
        DecimalStyle other = decimals.other();
        if (other.number(text) == null) {
            return "";
        }
        return other == DecimalStyle.COMMA
                ? "; --decimal , reads a decimal comma"
                : "; --decimal . reads a decimal point";
    }

    /** Only dots settle the order of day and month. The table checks the result. */
    private String date(String text) {
        Matcher parts = YEAR_LAST.matcher(text);
        if (!parts.matches()) {
            return text;
        } else if (!parts.group(2).equals(".") || parts.group(4).length() < YEAR_DIGITS) {
            throw new IllegalArgumentException(column() + ColumnEvidence.excerpt(text)
                    + " leaves the order of day and month, or the century, open; save dates as 2026-03-31 or 31.03.2026,"
                    + " or import them into a column of text and convert it with TO_DATE");
        }
        return parts.group(4) + "-" + twoDigits(parts.group(3)) + "-" + twoDigits(parts.group(1)) + parts.group(5);
    }

    private static String twoDigits(String digits) {
        return digits.length() == 1 ? "0" + digits : digits;
    }

    private Boolean truth(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "yes", "y", "on", "1" -> true;
            case "false", "f", "no", "n", "off", "0" -> false;
            default ->
                throw new IllegalArgumentException(
                        column() + ColumnEvidence.excerpt(text) + " is neither true nor false");
        };
    }

    private @Nullable Object json(String text) {
        try {
            return JsonValues.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(column() + e.getMessage(), e);
        }
    }

    private Object set(String setType, String text) {
        if (!(json(text) instanceof List<?> elements)) {
            throw new IllegalArgumentException(column() + ColumnEvidence.excerpt(text) + " is not a JSON list");
        }
        try {
            return DynamoValues.set(setType, elements);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(column() + e.getMessage(), e);
        }
    }

    private byte[] binary(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(column() + ColumnEvidence.excerpt(text) + " is not Base64", e);
        }
    }

    private String column() {
        return "column " + name + ": ";
    }
}
