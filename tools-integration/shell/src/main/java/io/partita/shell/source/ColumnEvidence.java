package io.partita.shell.source;

import io.partita.shell.json.JsonValues;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the fields of a column look like, as far as they were seen. */
final class ColumnEvidence {
    /** What programs write where a number is missing. In a column of texts these are texts. */
    private static final Set<String> MISSING_NUMBERS = Set.of(
            "NULL", "null", "Null", "N/A", "n/a", "NA", "#N/A", "None", "none", "nil", "NaN", "nan", "NAN", "\\N");

    /** A number with its unit or currency: 12 kg, 5%, € 3.50. */
    private static final Pattern MEASURE =
            Pattern.compile("[\\p{Sc}]?\\s?-?\\p{Nd}[\\p{Nd}.,'\\s]*(\\s?(%|\\p{Sc}|\\p{L}{1,4}))?");

    /** Dates as people write them, whose texts do not sort by time: 31/01/2024, 1.2.24, 5 Mar 2024. */
    private static final Pattern DATE =
            Pattern.compile("\\d{1,2}([./-])\\d{1,2}\\1(\\d{4}|\\d{2})( .*)?|\\d{4}([/.])\\d{1,2}\\4\\d{1,2}( .*)?"
                    + "|\\d{1,2}[ -]\\p{L}{3,9}[ -]\\d{2,4}( .*)?|\\p{L}{3,9} \\d{1,2}, \\d{4}( .*)?");

    private long values;
    private long dates;
    private long texts;
    private long documents;
    private long booleans;
    private final NumberEvidence points = new NumberEvidence();
    private final NumberEvidence commas = new NumberEvidence();

    private boolean hasUnsurePoint;
    private long wholeNumbers;
    private long measures;
    private long quotedNumbers;
    private @Nullable Sighting firstOther;
    private @Nullable Sighting firstUnsure;
    private @Nullable Sighting firstNull;

    /** A field that decides something. */
    record Sighting(long line, String text) {

        /** {@code line 2 has "1,250"}. */
        String words() {
            return "line " + line + " has " + excerpt(text);
        }
    }

    static String excerpt(String text) {
        return '"' + (text.length() <= 40 ? text : text.substring(0, 40) + "…") + '"';
    }

    /** Whether this word stands for NULL in a column of numbers or booleans. */
    static boolean isMissingNumber(String text) {
        return text.length() <= 4 && MISSING_NUMBERS.contains(text);
    }

    /**
     * Takes a field into account that is not absent.
     *
     * @param isText whether its quotes say that it is a text
     */
    void add(CsvField field, boolean isText, long line) {
        String text = field.content();
        values++;
        boolean isAnotherDocument = documents == values - 1 && JsonValues.isDocument(text);
        documents += isAnotherDocument ? 1 : 0;
        if (isText) {
            texts++;
            quotedNumbers += isNumber(text) ? 1 : 0;
        } else if (isAnotherDocument) {
            firstOther = firstOther == null ? new Sighting(line, text) : firstOther;
        } else if (isMissingNumber(text)) {
            values--;
            firstNull = firstNull == null && text.equalsIgnoreCase("null") ? new Sighting(line, text) : firstNull;
        } else if (isBoolean(text)) {
            booleans++;
        } else {
            addNumber(text, line);
        }
    }

    private void addNumber(String text, long line) {
        boolean point = DecimalStyle.POINT.number(text) != null;
        boolean comma = DecimalStyle.COMMA.number(text) != null;
        points.count(point, comma, text, line);
        commas.count(comma, point, text, line);
        if (point && comma) {
            boolean isWhole = text.indexOf('.') < 0 && text.indexOf(',') < 0;
            wholeNumbers += isWhole ? 1 : 0;
            hasUnsurePoint |= text.indexOf('.') >= 0;
            firstUnsure = firstUnsure == null && !isWhole ? new Sighting(line, text) : firstUnsure;
        } else if (!point && !comma) {
            boolean isDate = text.length() <= 40 && DATE.matcher(text).matches();
            dates += isDate ? 1 : 0;
            measures += !isDate && text.length() <= 40 && MEASURE.matcher(text).matches() ? 1 : 0;
            firstOther = firstOther == null ? new Sighting(line, text) : firstOther;
        }
    }

    /** How many fields are numbers in one of the styles. */
    private static final class NumberEvidence {
        private long all;
        /** The first that is none in the other style. */
        private @Nullable Sighting proof;

        void count(boolean fits, boolean fitsOther, String text, long line) {
            all += fits ? 1 : 0;
            if (proof == null && fits && !fitsOther) {
                proof = new Sighting(line, text);
            }
        }
    }

    private NumberEvidence numbers(DecimalStyle style) {
        return style == DecimalStyle.POINT ? points : commas;
    }

    boolean isEmpty() {
        return values == 0;
    }

    /** Whether a field has a point that can be a decimal point or separate thousands. */
    boolean hasUnsurePoint() {
        return hasUnsurePoint;
    }

    boolean isDocuments() {
        return values > 0 && documents == values;
    }

    /** Whether all that is not in telling quotes is a number in this style, or a boolean. */
    boolean isLiterals(DecimalStyle style) {
        return numbers(style).all + booleans + texts == values;
    }

    /** The field that can be a number in this style only, if the column is all numbers in it; else null. */
    @Nullable
    Sighting proof(DecimalStyle style) {
        return isLiterals(style) ? numbers(style).proof : null;
    }

    /** The first field that is a number in this style only, if more fields fit this style than the other; else null. */
    @Nullable
    Sighting proofOfMost(DecimalStyle style) {
        return numbers(style).all > numbers(style.other()).all ? numbers(style).proof : null;
    }

    /**
     * A number that is another one in the other style, where nothing in the column tells: 1,250 anywhere, and 1.250 beside
     * whole numbers in a file whose separator leaves the comma to numbers.
     *
     * @param isCommaSeen whether another column has a decimal comma, which puts 1.250 in doubt too
     */
    @Nullable
    Sighting ambiguity(char separator, boolean isCommaSeen) {
        Sighting unsure = firstUnsure;
        if (unsure == null || points.all != commas.all) {
            return null;
        }
        boolean hasComma = unsure.text().indexOf(',') >= 0;
        return hasComma || isCommaSeen || (separator != ',' && wholeNumbers > 0) ? unsure : null;
    }

    /** The first field that keeps a column from being one of numbers although at least half of it is; else null. */
    @Nullable
    Sighting spoiler() {
        long best = Math.max(points.all, commas.all) + measures;
        return firstOther != null && 2 * best >= values ? firstOther : null;
    }

    /** The first of the dates, if all fields are dates whose texts do not sort by time; else null. */
    @Nullable
    Sighting unsortedDate() {
        return values > 0 && dates == values ? firstOther : null;
    }

    /** Whether every field is a number in quotes that say text. */
    boolean isQuotedNumbers() {
        return values > 0 && quotedNumbers == values;
    }

    /** The first NULL that is a text, because the column is one of texts; else null. */
    @Nullable
    Sighting nullWord() {
        return firstNull;
    }

    static boolean isBoolean(String text) {
        return switch (text) {
            case "true", "false", "TRUE", "FALSE", "True", "False" -> true;
            default -> false;
        };
    }

    private static boolean isNumber(String text) {
        return DecimalStyle.POINT.number(text) != null || DecimalStyle.COMMA.number(text) != null;
    }
}
