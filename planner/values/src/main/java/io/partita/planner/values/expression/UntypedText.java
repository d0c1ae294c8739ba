package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.row.Row;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Marks a literal or parameter that is compared with a value of unknown type. If it is text, the comparison reads it as
 * the type of each item's value where it fits: {@code '5'} equals the text 5 and the number 5. The text of a timestamp
 * beside a number is read as seconds or milliseconds since 1970.
 */
public enum UntypedText implements ScalarFunction {
    MARK,
    /** Beside a member of a JSON value, text in double quotes means a JSON string, and nothing else. */
    BESIDE_JSON,
    /**
     * Also converts the other side: a number or a boolean reads the value of each item as its own type, and is unknown beside one that
     * does not fit. The store cannot do that, so its condition only narrows the items.
     */
    CONVERTING;

    private static final Set<String> TRUTH_WORDS = Set.of("true", "false", "yes", "no");

    /** Marks a constant. */
    public static Scalar of(Scalar constant) {
        return new Scalar.Call(MARK, List.of(constant));
    }

    public static Scalar converting(Scalar constant) {
        return new Scalar.Call(CONVERTING, List.of(constant));
    }

    public static boolean isConverting(Scalar scalar) {
        return scalar instanceof Scalar.Call call && call.function() == CONVERTING;
    }

    /** Whether an operand with this value converts the values that it is compared with. */
    public static boolean converts(Scalar operand, @Nullable AttributeValue value) {
        return (value instanceof NumberValue || value instanceof AttributeValue.BooleanValue) && isConverting(operand);
    }

    /** Whether a value is text that also stands for the 0 or 1 which mappers store for a boolean. */
    public static boolean isTruthWord(AttributeValue value) {
        return value instanceof StringValue text
                && text.value().length() <= "false".length()
                && TRUTH_WORDS.contains(text.value().toLowerCase(Locale.ROOT));
    }

    private static @Nullable AttributeValue flag(Scalar operand, StringValue text) {
        return isConverting(operand) && isTruthWord(text)
                ? AttributeValue.of(Truth.isTrue(TextReadings.bool(text.value())) ? 1 : 0)
                : null;
    }

    /** Whether an operand with this value equals values of several types. */
    public static boolean standsForSeveral(Scalar operand, @Nullable AttributeValue value) {
        return converts(operand, value) || (isMarked(operand) && isAmbiguous(value));
    }

    public static boolean isMarked(Scalar scalar) {
        return scalar instanceof Scalar.Call call && call.function() instanceof UntypedText;
    }

    /** Removes the mark from a scalar, if it has one. */
    public static Scalar strip(Scalar scalar) {
        return isMarked(scalar) ? ((Scalar.Call) scalar).operands().get(0) : scalar;
    }

    /** Tests whether a value is text that fits another type, too. */
    public static boolean isAmbiguous(@Nullable AttributeValue value) {
        return value instanceof StringValue text
                && (!readings(text.value()).isEmpty()
                        || TextReadings.time(text.value()) != null
                        || TextReadings.jsonString(text.value()) != null);
    }

    private static List<AttributeValue> readings(String text) {
        List<AttributeValue> readings = new ArrayList<>();
        for (AttributeType type : AttributeType.values()) {
            AttributeValue reading = TextReadings.as(type, text);
            if (reading != null) {
                readings.add(reading);
            }
        }
        return readings;
    }

    /** Returns the values that equal one value of an operand. The text is the first. */
    public static List<AttributeValue> equalValues(Scalar operand, AttributeValue value, Arguments arguments) {
        if (!isMarked(operand) || !(value instanceof StringValue text)) {
            return List.of(value);
        }
        AttributeValue string = jsonString(operand, value);
        if (string != null) {
            return List.of(string);
        }
        List<AttributeValue> values = readings(text.value());
        values.add(0, value);
        Optional.ofNullable(flag(operand, text)).ifPresent(values::add);
        BigDecimal seconds = epochSeconds(value, arguments);
        if (seconds != null && !Moments.isMilliseconds(seconds)) {
            values.add(AttributeValue.of(seconds));
        }
        if (seconds != null && Moments.isMilliseconds(seconds.movePointRight(3))) {
            values.add(AttributeValue.of(seconds.movePointRight(3)));
        }
        return values;
    }

    /** Returns the value of an operand as it is compared with another value. */
    static @Nullable AttributeValue beside(
            @Nullable AttributeValue other, Scalar operand, @Nullable AttributeValue value, Arguments arguments) {
        if (other instanceof StringValue) {
            AttributeValue string = jsonString(operand, value);
            return string == null ? value : string;
        }
        if (other == null || !(value instanceof StringValue text) || !isMarked(operand)) {
            return value;
        }
        AttributeValue reading = TextReadings.as(other.type(), text.value());
        if (reading == null && other instanceof NumberValue number) {
            BigDecimal seconds = epochSeconds(value, arguments);
            return seconds == null
                    ? Objects.requireNonNullElse(flag(operand, text), value)
                    : AttributeValue.of(seconds.movePointRight(Moments.isMilliseconds(number.value()) ? 3 : 0));
        }
        return reading == null ? value : reading;
    }

    private static @Nullable AttributeValue jsonString(Scalar operand, @Nullable AttributeValue value) {
        return operand instanceof Scalar.Call call
                        && call.function() == BESIDE_JSON
                        && value instanceof StringValue text
                ? TextReadings.jsonString(text.value())
                : null;
    }

    /** Returns the seconds since 1970 if the value is the text of a date or timestamp, and otherwise null. */
    public static @Nullable BigDecimal epochSeconds(AttributeValue value, Arguments arguments) {
        Temporal time = value instanceof StringValue text ? TextReadings.time(text.value()) : null;
        if (time == null) {
            return null;
        }
        Instant instant = Instant.from(time instanceof LocalDateTime local ? local.atZone(arguments.timeZone()) : time);
        return BigDecimal.valueOf(instant.getEpochSecond()).add(BigDecimal.valueOf(instant.getNano(), 9));
    }

    @Override
    public boolean canFail() {
        return false;
    }

    @Override
    public boolean isStrict(int place) {
        return place == 0;
    }

    @Override
    public String symbol() {
        return "untyped";
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return operands.get(0).evaluate(row, arguments);
    }
}
