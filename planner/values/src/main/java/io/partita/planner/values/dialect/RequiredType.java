package io.partita.planner.values.dialect;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.SpelledTimes;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.ArrayText;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeFamily;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts a value to the type that its place in a statement requires, or refuses it. A number does not become text,
 * because {@code name <> 5} would then hold for every name.
 *
 * @param place continues "is needed" in a message
 * @param spreads whether a list stands for its elements
 * @param takesBoolean whether TRUE and FALSE serve as numbers
 * @param readsPostgresql whether the statement reads PostgreSQL's text of times and arrays
 */
public record RequiredType(
        TypeFamily family, boolean isUuid, String place, boolean spreads, boolean takesBoolean, boolean readsPostgresql)
        implements ScalarFunction, UnaryOperator<AttributeValue> {
    private static final Pattern WITHOUT_DAY = Pattern.compile("\\d{4}(-\\d\\d?)?");

    @Override
    public AttributeValue apply(AttributeValue value) {
        if (!spreads || family == TypeFamily.DOCUMENT) {
            return convert(value);
        }
        if (readsPostgresql && family != TypeFamily.TEXT && ArrayText.begins(value)) {
            return ArrayOperator.map(ArrayOperator.list(value, anySession()), this::convert);
        }
        return value.type() != AttributeType.M && TypeFamily.of(SqlType.of(value.type())) == TypeFamily.DOCUMENT
                ? AttributeValue.of(
                        Spread.elements(value).stream().map(this::convert).toList())
                : readsPostgresql && ArrayText.begins(value) ? value : convert(value);
    }

    public RequiredType spreading() {
        return new RequiredType(family, isUuid, place, true, takesBoolean, readsPostgresql);
    }

    /** TRUE equals 1, but is no number to compute with. */
    public RequiredType forComputing() {
        return new RequiredType(family, isUuid, place, spreads, false, readsPostgresql);
    }

    /** Whether a value needs no conversion, and is not refused. */
    public boolean keeps(AttributeValue value) {
        try {
            return convert(value).equals(value);
        } catch (QueryException refused) {
            return false;
        }
    }

    private AttributeValue convert(AttributeValue value) {
        TypeFamily own = TypeFamily.of(SqlType.of(value.type()));
        if (value instanceof StringValue text) {
            try {
                return read(text);
            } catch (QueryException unfit) {
                throw QueryException.of(QueryErrorCode.INVALID_TEXT, need() + ": " + unfit.getMessage(), unfit);
            }
        } else if (own == null || own == family) {
            return value;
        }
        boolean isFlag = value instanceof AttributeValue.NumberValue number && TextReadings.bool(number.text()) != null;
        if (family == TypeFamily.NUMBER
                ? takesBoolean && own == TypeFamily.BOOLEAN
                : family == TypeFamily.BOOLEAN && isFlag) {
            return Conversions.convert(value, family.widest(), Arguments.NONE);
        }
        throw refusal(own);
    }

    private AttributeValue read(StringValue text) {
        if (isUuid) {
            TypedText.UUID.read(text.value());
        }
        return switch (family) {
            case NUMBER, BOOLEAN -> Conversions.convert(text, family.widest(), Arguments.NONE);
            case TIME, TIMESTAMP -> time(text);
            case TEXT, BINARY, DOCUMENT -> text;
        };
    }

    /** A time keeps its text where the statement can read that, because its meaning may depend on the time zone. */
    private AttributeValue time(StringValue text) {
        SqlType type = family.widest();
        if (WITHOUT_DAY.matcher(text.value()).matches()) {
            throw Conversions.invalid(text.value(), type);
        } else if (readsPostgresql) {
            // A date or a local time ignores an offset, as in '2024-05-17 +02'.
            SqlType local = family == TypeFamily.TIMESTAMP ? SqlType.LOCAL_TIMESTAMP : type;
            Conversions.convert(
                    SpelledTimes.read(TypedInput.TEXT.read(text, local, anySession()), type, anySession()),
                    type,
                    anySession());
            return text;
        }
        String spelt = SpelledTimes.inIso(text.value());
        TimeValues.require(spelt, type);
        return AttributeValue.of(spelt);
    }

    private static Arguments anySession() {
        return new Arguments(List.of(), Instant.EPOCH, ZoneOffset.UTC);
    }

    public QueryException refusal(TypeFamily given) {
        boolean mayBeSeconds = EnumSet.of(family, given).equals(EnumSet.of(TypeFamily.NUMBER, TypeFamily.TIMESTAMP));
        return new QueryException(
                QueryErrorCode.TYPE_MISMATCH,
                need() + ", and this is " + given.words()
                        + (mayBeSeconds
                                ? "; write a date in quotes, or convert seconds since 1970 with FROM_UNIXTIME or UNIX_TIMESTAMP"
                                : "; give a value of that type, or write a CAST"));
    }

    public String need() {
        return (isUuid ? "a UUID" : family.words()) + " is needed " + place;
    }

    @Override
    public String symbol() {
        return "AS_" + family;
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        return value == null ? null : apply(value);
    }
}
