package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.ItemSize;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.interval.Interval;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.IntegerRange;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueJson;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * CAST. Numbers and strings convert by their digits, strings and binaries by UTF-8, documents and strings by JSON;
 * {@link TypeBounds} says what becomes of lengths and ranges. What cannot be converted is an error, or NULL for TRY_CAST;
 * NULL and MISSING stay what they are.
 */
public final class Conversions {
    private Conversions() {}

    /**
     * Operand, the name of a type, and its bounds: the length of a string, the precision and scale of a number, the
     * precision of a time, or the name of a narrower type.
     */
    public static @Nullable AttributeValue cast(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        if (!Truth.isKnown(value)) {
            return value;
        }
        SqlType type = SqlType.valueOf(name(operands.get(1)));
        return cast(SpelledTimes.read(value, type, arguments), type, operands, arguments);
    }

    private static AttributeValue cast(AttributeValue value, SqlType type, List<Scalar> operands, Arguments arguments) {
        if (type == SqlType.DOUBLE) {
            return Arithmetic.number(TypeBounds.floating(number(value, type), operands.size() > 2));
        } else if (type == SqlType.INTEGER && operands.size() > 2) {
            return AttributeValue.of(
                    TypeBounds.integer(number(value, type), IntegerRange.valueOf(name(operands.get(2)))));
        }
        arguments.spend(ItemSize.of(value));
        if (type == SqlType.BINARY && operands.size() > 2) {
            return value instanceof BinaryValue ? value : TypedText.BYTEA.read(string(value, type));
        }
        AttributeValue converted = convert(value, type, arguments);
        if (operands.size() > 2 && type.isTemporal()) {
            return TimePrecision.round(converted, bound(operands.get(2)));
        }
        return operands.size() == 2
                ? converted
                : TypeBounds.applied(
                        converted, bound(operands.get(2)), operands.size() > 3 ? bound(operands.get(3)) : 0);
    }

    /** The call that casts a scalar to a type without bounds. */
    public static Scalar castOf(Scalar value, SqlType type) {
        return ScalarFunctions.CAST.of(value, new Scalar.Constant(AttributeValue.of(type.name())));
    }

    public static String name(Scalar name) {
        return ((StringValue) ((Scalar.Constant) name).value()).value();
    }

    /** NULL for what cannot be converted; an operand that fails by itself still does. */
    static @Nullable AttributeValue tryCast(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        if (!Truth.isKnown(value)) {
            return value;
        }
        try {
            return cast(value, SqlType.valueOf(name(operands.get(1))), operands, arguments);
        } catch (QueryException unfit) {
            return Truth.UNKNOWN;
        }
    }

    private static int bound(Scalar bound) {
        return ((NumberValue) ((Scalar.Constant) bound).value()).value().intValueExact();
    }

    /**
     * A value that is neither NULL nor MISSING as a value of a type.
     *
     * @throws QueryException TYPE_MISMATCH, INVALID_VALUE or NUMBER_OUT_OF_RANGE if it cannot be one
     */
    public static AttributeValue convert(AttributeValue value, SqlType type, Arguments arguments) {
        return switch (type) {
            case ANY -> value;
            case STRING -> AttributeValue.of(text(value));
            case NUMBER, DOUBLE -> AttributeValue.of(number(value, type));
            case INTEGER -> AttributeValue.of(TypeBounds.integer(number(value, type), IntegerRange.INTEGER));
            case BIGINT -> AttributeValue.of(TypeBounds.integer(number(value, type), IntegerRange.BIGINT));
            case BOOLEAN -> AttributeValue.of(bool(value));
            case BINARY -> binary(value);
            case DATE, TIME, TIMESTAMP, LOCAL_TIMESTAMP, TIMESTAMPTZ -> time(value, type, arguments);
            case INTERVAL -> Interval.of(value).value();
            case JSON -> value instanceof StringValue text ? ValueJson.parse(text.value()) : value;
            case MAP, LIST -> document(value, type);
            case STRING_SET, NUMBER_SET, BINARY_SET -> set(value, type);
        };
    }

    private static AttributeValue time(AttributeValue value, SqlType type, Arguments arguments) {
        if (value instanceof StringValue || value instanceof NumberValue) {
            return TimeValues.stored(value, type, arguments);
        }
        throw mismatch(value, type);
    }

    private static String text(AttributeValue value) {
        if (value instanceof StringValue string) {
            return string.value();
        } else if (value instanceof NumberValue number) {
            return number.text();
        } else if (value instanceof BinaryValue binary) {
            try {
                return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(binary.bytes()))
                        .toString();
            } catch (CharacterCodingException noText) {
                throw QueryException.of(QueryErrorCode.INVALID_VALUE, "the binary is not text in UTF-8", noText);
            }
        }
        return ValueJson.of(value);
    }

    private static BigDecimal number(AttributeValue value, SqlType type) {
        if (value instanceof NumberValue number) {
            return number.value();
        } else if (value instanceof BooleanValue bool) {
            return bool.value() ? BigDecimal.ONE : BigDecimal.ZERO;
        }
        String text = string(value, type).strip();
        try {
            return ((NumberValue) Arithmetic.number(new BigDecimal(text))).value();
        } catch (NumberFormatException | ArithmeticException noNumber) {
            throw invalid(text, type);
        }
    }

    private static boolean bool(AttributeValue value) {
        if (value instanceof BooleanValue bool) {
            return bool.value();
        } else if (value instanceof NumberValue number) {
            return number.value().signum() != 0;
        }
        String text = string(value, SqlType.BOOLEAN).strip().toLowerCase(Locale.ROOT);
        if (isShortFor(text, "true") || isShortFor(text, "yes") || text.equals("on") || text.equals("1")) {
            return true;
        } else if (isShortFor(text, "false")
                || isShortFor(text, "no")
                || text.equals("of")
                || text.equals("off")
                || text.equals("0")) {
            return false;
        }
        throw invalid(text, SqlType.BOOLEAN);
    }

    private static boolean isShortFor(String text, String word) {
        return !text.isEmpty() && word.startsWith(text);
    }

    private static AttributeValue binary(AttributeValue value) {
        return value instanceof BinaryValue ? value : TypedText.BYTES.read(string(value, SqlType.BINARY));
    }

    private static AttributeValue document(AttributeValue value, SqlType type) {
        if (value.type() == type.stored()) {
            return value;
        } else if (type == SqlType.LIST && isSet(value)) {
            return AttributeValue.of(new ArrayList<>(Spread.elements(value)));
        }
        AttributeValue parsed = ValueJson.parse(string(value, type));
        if (parsed.type() != type.stored()) {
            throw invalid(string(value, type), type);
        }
        return parsed;
    }

    private static AttributeValue set(AttributeValue value, SqlType type) {
        AttributeValue list = value instanceof StringValue text ? ValueJson.parse(text.value()) : value;
        AttributeValue set = list instanceof ListValue elements ? Documents.setOf(elements.elements()) : list;
        if (set.type() != type.stored()) {
            throw mismatch(value, type);
        }
        return set;
    }

    static boolean isSet(AttributeValue value) {
        return switch (value.type()) {
            case SS, NS, BS -> true;
            default -> false;
        };
    }

    private static String string(AttributeValue value, SqlType type) {
        if (value instanceof StringValue string) {
            return string.value();
        }
        throw mismatch(value, type);
    }

    private static QueryException mismatch(AttributeValue value, SqlType type) {
        return new QueryException(
                        QueryErrorCode.TYPE_MISMATCH,
                        "a " + value.type().words() + " cannot be cast to " + type.sqlName())
                .inPostgresql(PostgresqlState.NO_SUCH_CAST);
    }

    public static QueryException invalid(String text, SqlType type) {
        String shown = text.length() > 60 ? text.substring(0, 60) + "…" : text;
        return (type.isTemporal() ? PostgresqlState.INVALID_TIME : PostgresqlState.INVALID_TEXT)
                .invalid("'" + shown + "' is no " + type.sqlName());
    }
}
