package io.partita.shell.source;

import io.partita.shell.json.JsonValues;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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

    private static final Pattern DOTTED_DATE =
            Pattern.compile("(\\d\\d?)\\.(\\d\\d?)\\.(\\d{4})( \\d\\d?:\\d\\d(:\\d\\d)?)?");

    /** Programs write an exponent after a point, or with a sign. */
    private static final Pattern CODE = Pattern.compile("\\d+[eE]\\d+");

    private static final int MOST_DIGITS = 38;

    /** A total may be the sum of values that had more digits than the file shows. */
    private static final double SUM_TOLERANCE = 0.005;

    private long values;
    private long dottedDates;
    private long missingNumbers;
    private int fewestDecimals = Integer.MAX_VALUE;
    private int mostPaddedDecimals;
    private @Nullable Sighting mostPadded;
    private @Nullable Sighting firstCode;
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
            missingNumbers++;
            firstNull = firstNull == null && text.equalsIgnoreCase("null") ? new Sighting(line, text) : firstNull;
        } else if (isBoolean(text)) {
            booleans++;
        } else {
            addNumber(text, line);
        }
    }

    private void addNumber(String text, long line) {
        BigDecimal withPoint = DecimalStyle.POINT.number(text);
        BigDecimal withComma = DecimalStyle.COMMA.number(text);
        boolean point = withPoint != null;
        boolean comma = withComma != null;
        points.count(withPoint, comma, text, line);
        commas.count(withComma, point, text, line);
        if (point) {
            addSpelling(withPoint, text, line);
        }
        if (point && comma) {
            boolean isWhole = text.indexOf('.') < 0 && text.indexOf(',') < 0;
            wholeNumbers += isWhole ? 1 : 0;
            hasUnsurePoint |= text.indexOf('.') >= 0;
            firstUnsure = firstUnsure == null && !isWhole ? new Sighting(line, text) : firstUnsure;
        } else if (!point && !comma) {
            boolean isDate = text.length() <= 40 && DATE.matcher(text).matches();
            dates += isDate ? 1 : 0;
            dottedDates += isDate && isDottedDate(text) ? 1 : 0;
            measures += !isDate && text.length() <= 40 && MEASURE.matcher(text).matches() ? 1 : 0;
            firstOther = firstOther == null ? new Sighting(line, text) : firstOther;
        }
    }

    private void addSpelling(BigDecimal number, String text, long line) {
        boolean hasExponent = text.indexOf('e') >= 0 || text.indexOf('E') >= 0;
        if (firstCode == null
                && (hasExponent
                        ? CODE.matcher(text).matches()
                        : number.precision() > MOST_DIGITS
                                && number.stripTrailingZeros().precision() > MOST_DIGITS)) {
            firstCode = new Sighting(line, text);
        } else if (!hasExponent && number.scale() > 0 && text.indexOf(',') < 0) {
            fewestDecimals = Math.min(fewestDecimals, number.scale());
            if (text.endsWith("0") && number.scale() > mostPaddedDecimals) {
                mostPaddedDecimals = number.scale();
                mostPadded = new Sighting(line, text);
            }
        }
    }

    private static boolean isDottedDate(String text) {
        Matcher parts = DOTTED_DATE.matcher(text);
        if (!parts.matches()) {
            return false;
        }
        int day = Integer.parseInt(parts.group(1));
        int month = Integer.parseInt(parts.group(2));
        return month >= 1
                && month <= 12
                && YearMonth.of(Integer.parseInt(parts.group(3)), month).isValidDay(day);
    }

    /** How many fields are numbers in one of the styles. */
    private static final class NumberEvidence {
        private long all;
        private double sum;
        /** The first that is none in the other style. */
        private @Nullable Sighting proof;

        void count(@Nullable BigDecimal number, boolean fitsOther, String text, long line) {
            if (number != null) {
                all++;
                sum += number.doubleValue();
                proof = proof == null && !fitsOther ? new Sighting(line, text) : proof;
            }
        }
    }

    /** Whether a field is the sum of at least two numbers of the column. */
    boolean hasSum(String text) {
        return Stream.of(DecimalStyle.values()).anyMatch(style -> {
            BigDecimal total = style.number(text);
            NumberEvidence seen = numbers(style);
            return total != null
                    && seen.all > 1
                    && Math.abs(total.doubleValue() - seen.sum) < SUM_TOLERANCE * Math.abs(seen.sum);
        });
    }

    /** Whether a number would lose what some field says. */
    boolean hasCodes() {
        return code() != null;
    }

    /** A code such as 12E3, a number of too many digits, or a version such as 1.10 beside 1.9. Amounts with zeros at the end all have as many decimals. */
    private @Nullable Sighting code() {
        return firstCode == null && mostPaddedDecimals > fewestDecimals ? mostPadded : firstCode;
    }

    /** Whether all fields are days such as 31.03.2026, perhaps with a time. */
    boolean isDottedDates() {
        return values > 0 && dottedDates == values && missingNumbers == 0;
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
        return 2 * best < values ? null : firstOther == null ? code() : firstOther;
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

    static boolean isNumber(String text) {
        return DecimalStyle.POINT.number(text) != null || DecimalStyle.COMMA.number(text) != null;
    }
}
