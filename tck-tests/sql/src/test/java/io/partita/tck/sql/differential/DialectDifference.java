package io.partita.tck.sql.differential;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Every way in which an answer of the dialect postgresql may differ from PostgreSQL's, with the limit of the dialect that covers it. */
enum DialectDifference {
    /** A number has no trailing zeros of its own. Only a declared scale restores them. */
    TRAILING_ZEROS(Limit.ZEROS),
    /** Those zeros also set the scale of a later quotient, so its digits after the 15th may differ. */
    SCALE_OF_OPERANDS(Limit.ZEROS),
    /** A number has 38 digits, and lies between 1E-130 and 1E+126. */
    SIZE_OF_NUMBERS(Limit.NUMBERS),
    EMPTY_KEYS(Limit.KEYS),
    NOT_FINITE(Limit.NAN_AND_INFINITIES),
    /** The type JSON does not keep its text. */
    JSON_TEXT(Limit.JSON_AS_WRITTEN),
    /** The last bit of a double depends on the C library, and that of a sum on the order of the rows. */
    LAST_BITS(Limit.FLOATS),
    /** Which of two wrong values fails first. */
    FIRST_ERROR(Limit.EVALUATION),
    /** Whether JSON of the wrong kind is reached, where the result does not need it. */
    UNNEEDED_OPERAND(Limit.EVALUATION);

    /** The limits, by their rows in {@code docs/sql/differences.md}. */
    enum Limit {
        ZEROS("Trailing zeros"),
        NUMBERS("The range of numbers"),
        KEYS("An empty text as a key"),
        NAN_AND_INFINITIES("`NaN` and infinities"),
        JSON_AS_WRITTEN("The text of JSON"),
        FLOATS("The last bit of a floating-point function or sum"),
        EVALUATION("Which operands are evaluated, and which fails first");

        final String title;

        Limit(String title) {
            this.title = title;
        }
    }

    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?(e[-+]\\d+)?");

    final Limit limit;

    DialectDifference(Limit limit) {
        this.limit = limit;
    }

    /** Whether it explains two different answers. A refusal is its SQLSTATE after an exclamation mark. */
    boolean explains(String expected, String actual) {
        return switch (this) {
            case TRAILING_ZEROS -> agree(expected, actual, Integer.MAX_VALUE);
            case SCALE_OF_OPERANDS, LAST_BITS -> agree(expected, actual, 14);
            case SIZE_OF_NUMBERS ->
                agree(expected, actual, 37)
                        || (actual.equals("!22003")
                                && numbers(expected).stream()
                                        .anyMatch(number -> Math.abs(number.precision() - number.scale()) > 126));
            case EMPTY_KEYS -> actual.equals("!22023");
            case NOT_FINITE -> expected.matches("(?i).*(NaN|Infinity).*") && actual.startsWith("!22");
            case JSON_TEXT -> expected.replaceAll(" |(?<=\\.5)0", "").equals(actual.replace(" ", ""));
            case FIRST_ERROR -> expected.startsWith("!22") && actual.startsWith("!22");
            case UNNEEDED_OPERAND ->
                (expected.startsWith("!22023") && !actual.startsWith("!4"))
                        || (actual.startsWith("!22023") && !expected.startsWith("!4"));
        };
    }

    private static boolean agree(String expected, String actual, int digits) {
        List<BigDecimal> left = numbers(expected);
        List<BigDecimal> right = numbers(actual);
        return NUMBER.matcher(expected)
                        .replaceAll("0")
                        .equals(NUMBER.matcher(actual).replaceAll("0"))
                && IntStream.range(0, left.size())
                        .allMatch(place ->
                                left.get(place).subtract(right.get(place)).abs().doubleValue()
                                        <= left.get(place).abs().doubleValue() * Math.pow(10, -digits));
    }

    private static List<BigDecimal> numbers(String answer) {
        return NUMBER.matcher(answer)
                .results()
                .map(number -> new BigDecimal(number.group()))
                .toList();
    }
}
