package io.partita.planner.values.expression;

import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.planner.values.row.Row;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An inclusive bound of the sort keys that have one of some beginnings, and then a value within a bound. Its operands are the list of
 * the beginnings, and the bound of the value if there is one. It may admit more keys, but never fewer.
 */
public record MadeBound(boolean isLower, Layout layout) implements ScalarFunction {
    /** So many characters always fit a sort key. */
    private static final int MOST_CHARACTERS = KeyValidation.MAX_SORT_KEY_BYTES / 4;

    private static final String LAST_KEY =
            Character.toString(Character.MAX_CODE_POINT).repeat(MOST_CHARACTERS);

    /**
     * How the value stands in the key.
     *
     * @param following the text after it: empty if the key ends there, and null if it is not known
     * @param casing LOWER or UPPER, or null if the key has the value as it is
     * @param isBeginning whether the value begins with its bound
     */
    public record Layout(
            @Nullable String following, @Nullable ScalarFunction casing, boolean isBeginning) {
        public static final Layout UNKNOWN = new Layout(null, null, false);

        public Scalar between(Scalar key, Scalar beginnings, Optional<Scalar> low, Optional<Scalar> high) {
            return ScalarFunctions.BETWEEN.of(key, bound(true, beginnings, low), bound(false, beginnings, high));
        }

        private Scalar bound(boolean isLower, Scalar beginnings, Optional<Scalar> value) {
            return new Scalar.Call(
                    new MadeBound(isLower, this),
                    Stream.concat(Stream.of(beginnings), value.stream()).toList());
        }
    }

    @Override
    public String symbol() {
        return isLower ? "first_key" : "last_key";
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        // A bound that also stands for a number says nothing of the text of a key.
        List<AttributeValue> readings = operands.size() == 1
                ? List.of()
                : MadeKey.values(operands.get(1), row, arguments).toList();
        String value = readings.size() == 1 && readings.get(0) instanceof AttributeValue.StringValue text
                ? text.value()
                : null;
        Stream<AttributeValue> bounds = Spread.elements(operands.get(0).evaluate(row, arguments)).stream()
                .map(beginning -> AttributeValue.of(bound(((AttributeValue.StringValue) beginning).value(), value)));
        return (isLower ? bounds.min(Values::compare) : bounds.max(Values::compare)).orElse(AttributeValue.nullValue());
    }

    private String bound(String beginning, @Nullable String value) {
        String following = layout.following();
        if (value == null || layout.isBeginning() || (!isLower && following == null)) {
            String all = beginning + (value != null && layout.isBeginning() ? cased(value) : "");
            return isLower ? shortened(all) : behind(all);
        }
        // Only the characters below all letters keep their order in another case.
        String kept = layout.casing() != null ? before(value, character -> character >= 'A') : value;
        if (isLower) {
            return shortened(beginning + kept);
        }
        // With its separator, the key of a shorter value can lie behind that of a longer one.
        int separator = following.isEmpty() ? ' ' : following.codePointAt(0);
        String shortest = following.isEmpty() ? kept : before(kept, character -> character <= separator);
        boolean isOpen = shortest.equals(kept) && !kept.equals(value);
        return behind(beginning + shortest + (isOpen ? "" : Character.toString(separator)));
    }

    /** Beyond ASCII, the case of a letter can depend on the next one. */
    private String cased(String beginning) {
        if (layout.casing() == null) {
            return beginning;
        }
        Scalar ascii =
                new Scalar.Constant(AttributeValue.of(before(beginning, character -> character > Byte.MAX_VALUE)));
        return ((AttributeValue.StringValue) layout.casing().evaluate(List.of(ascii), Row.EMPTY, Arguments.NONE))
                .value();
    }

    private static String before(String text, IntPredicate isEnd) {
        return text.substring(0, text.offsetByCodePoints(0, (int)
                text.codePoints().takeWhile(isEnd.negate()).count()));
    }

    private static String shortened(String text) {
        return text.substring(
                0, text.offsetByCodePoints(0, Math.min(MOST_CHARACTERS, text.codePointCount(0, text.length()))));
    }

    private static String behind(String beginning) {
        return Objects.requireNonNullElse(successor(shortened(beginning)), LAST_KEY);
    }

    /** The first string behind all that begin with the text, in the order of their UTF-8 bytes; null if there is none. */
    public static @Nullable String successor(String text) {
        int end = text.length();
        while (end > 0) {
            int last = text.codePointBefore(end);
            int begin = end - Character.charCount(last);
            int next = last + 1 == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : last + 1;
            if (next <= Character.MAX_CODE_POINT) {
                return text.substring(0, begin) + Character.toString(next);
            }
            end = begin;
        }
        return null;
    }
}
