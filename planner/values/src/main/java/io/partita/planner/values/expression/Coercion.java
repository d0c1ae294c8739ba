package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Conversions that the binder adds where it knows which type is needed. Unlike a cast, a coercion leaves a value that
 * does not fit as it is, and warns. A spread operand is converted element by element.
 */
public enum Coercion implements ScalarFunction {
    /** Reads text as a number. */
    NUMBER(SqlType.NUMBER),
    /** Reads text, 0 and 1 as booleans. */
    BOOLEAN(SqlType.BOOLEAN),
    /** Reads the 0 and 1 that AWS's mappers store for booleans. The store can evaluate it, so it never warns. */
    FLAG(SqlType.BOOLEAN),
    /** Converts nothing, and warns of a parameter that is not text. */
    TEXT(SqlType.STRING),
    /** Reads text as the type of the second operand, a parameter, if that is a number or a boolean. */
    AS_PARAMETER(SqlType.ANY),
    /** Lets a list or a set stand for its elements after IN. */
    ELEMENTS(SqlType.ANY);

    private final SqlType type;

    Coercion(SqlType type) {
        this.type = type;
    }

    /** Returns the coercion of a value of one type that is compared with a value of another type, or null. */
    public static @Nullable Coercion between(SqlType own, SqlType other) {
        if (own == SqlType.STRING) {
            return other.stored() == AttributeType.N ? NUMBER : other == SqlType.BOOLEAN ? BOOLEAN : null;
        }
        return own == SqlType.BOOLEAN || other == SqlType.BOOLEAN ? FLAG : null;
    }

    public Scalar of(Scalar operand) {
        return new Scalar.Call(this, List.of(operand));
    }

    /** Removes this coercion from a scalar, if it has it. */
    public Scalar strip(Scalar scalar) {
        return scalar instanceof Scalar.Call call && call.function() == this
                ? call.operands().get(0)
                : scalar;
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
        return name();
    }

    @Override
    public SqlType resultType() {
        return type;
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        Scalar operand = operands.get(0);
        // Every lookup by a number parameter passes here, so this path is short enough to be inlined.
        AttributeValue value = SourceName.strip(operand).evaluate(row, arguments);
        return value == null || (this == NUMBER && value instanceof NumberValue)
                ? value
                : coerce(operands, value, row, arguments);
    }

    private AttributeValue coerce(List<Scalar> operands, AttributeValue value, Row row, Arguments arguments) {
        Scalar operand = operands.get(0);
        if (value.type() == type.stored() || this == ELEMENTS) {
            return value;
        } else if (this == AS_PARAMETER) {
            Coercion coercion = Spread.elements(operands.get(1).evaluate(row, arguments)).stream()
                    .filter(Truth::isKnown)
                    .findFirst()
                    .map(first -> between(SqlType.STRING, SqlType.of(first.type())))
                    .orElse(null);
            return coercion == null ? value : coercion.convert(operand, value, row, arguments);
        }
        return Spread.isSpread(operand)
                ? AttributeValue.of(Spread.elements(value).stream()
                        .map(each -> convert(operand, each, row, arguments))
                        .toList())
                : convert(operand, value, row, arguments);
    }

    private AttributeValue convert(Scalar operand, AttributeValue value, Row row, Arguments arguments) {
        AttributeValue converted = value.type() == type.stored() ? value : read(value);
        if (converted != null) {
            return converted;
        } else if (this == NUMBER
                && operand.isConstant()
                && value instanceof StringValue text
                && TextReadings.timestamp(text.value()) != null) {
            String name = SourceName.of(operand);
            throw name != null
                    ? timeForNumber(name)
                    : new QueryException(
                            QueryErrorCode.TYPE_MISMATCH,
                            "a number is expected, and this is a time; write CAST(? AS TIMESTAMP) to subtract times,"
                                    + " or UNIX_TIMESTAMP(?) for seconds since 1970");
        } else if (this != FLAG) {
            arguments.reportType(row, this, operand, value, type.sqlName());
        }
        return value;
    }

    private @Nullable AttributeValue read(AttributeValue value) {
        if (value instanceof NumberValue number && type == SqlType.BOOLEAN) {
            return TextReadings.bool(number.text());
        }
        return value instanceof StringValue text && this != FLAG
                ? TextReadings.as(Objects.requireNonNull(type.stored()), text.value())
                : null;
    }

    /** Refuses a time beside a number whose unit is unknown. */
    public static QueryException timeForNumber(String name) {
        return new QueryException(
                QueryErrorCode.TYPE_MISMATCH,
                name + " is a number, and this is a time; write UNIX_TIMESTAMP(…) for seconds since 1970,"
                        + " or UNIX_TIMESTAMP(…) * 1000 for milliseconds");
    }
}
