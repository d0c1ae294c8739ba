package io.partita.planner.model.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.type.IntegerRange;
import io.partita.planner.model.type.SqlType;
import io.partita.planner.model.type.ValueForm;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations that only the dialect {@code postgresql} has. */
public enum DialectFunction implements ScalarFunction {
    /** Cuts the quotient of whole numbers. A value with a fraction, which a parameter or another client may have given, divides exactly. */
    WHOLE_QUOTIENT(
            SqlType.NUMBER,
            Arithmetic.binary(
                    (dividend, divisor) -> dividend.scale() > 0 || divisor.scale() > 0 || divisor.signum() == 0
                            ? Arithmetic.divide(dividend, divisor)
                            : dividend.divideToIntegralValue(divisor))),
    /** The {@link PostgresqlText} of its first operand. The others are the name of its type, its scale, and the type of the elements of an array. */
    TEXT(SqlType.STRING, DialectFunction::text),
    /** A number, which has to be in the {@link IntegerRange} that the second operand names. */
    IN_RANGE(SqlType.NUMBER, DialectFunction::inRange),
    /** The one spelling of a UUID, or an error if the operand is none. */
    CHECKED_UUID(SqlType.STRING, DialectFunction::uuid),
    /** The text of a date or a time without its offset. */
    WITHOUT_OFFSET(SqlType.STRING, DialectFunction::withoutOffset),
    /** A timestamp, or an array of them, as JSON spells it. The second operand names its type. */
    JSON_TIME(SqlType.ANY, DialectFunction::jsonTime);

    private final SqlType result;
    private final Evaluation evaluation;

    DialectFunction(SqlType result, Evaluation evaluation) {
        this.result = result;
        this.evaluation = evaluation;
    }

    private static @Nullable AttributeValue text(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        if (!Truth.isKnown(value)) {
            return value;
        }
        int scale = ((AttributeValue.NumberValue) ((Scalar.Constant) operands.get(2)).value())
                .value()
                .intValue();
        String text = PostgresqlText.of(
                value,
                SqlType.valueOf(((AttributeValue.StringValue) ((Scalar.Constant) operands.get(1)).value()).value()),
                operands.size() > 3
                        ? ValueForm.decimal(scale).array(SqlType.valueOf(Conversions.name(operands.get(3))))
                        : ValueForm.decimal(scale),
                arguments::timeZone);
        return text == null ? value : AttributeValue.of(text);
    }

    private static @Nullable AttributeValue inRange(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        IntegerRange range = IntegerRange.valueOf(Conversions.name(operands.get(1)));
        if (value instanceof AttributeValue.NumberValue number && !range.contains(number.value())) {
            throw new QueryException(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE,
                    number.text() + " is out of the range of " + range
                            + "; cast an operand to a wider type, such as NUMERIC");
        }
        return value;
    }

    private static @Nullable AttributeValue uuid(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        return Truth.isKnown(value)
                        && Conversions.convert(value, SqlType.STRING, arguments)
                                instanceof AttributeValue.StringValue text
                ? TypedText.UUID.read(text.value())
                : value;
    }

    private static @Nullable AttributeValue withoutOffset(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        return value instanceof AttributeValue.StringValue text
                ? AttributeValue.of(SpelledTimes.withoutOffset(text.value()))
                : value;
    }

    private static @Nullable AttributeValue jsonTime(List<Scalar> operands, Row row, Arguments arguments) {
        SqlType type = SqlType.valueOf(Conversions.name(operands.get(1)));
        return Spread.map(
                operands.get(0),
                row,
                arguments,
                value -> ArrayOperator.map(
                        value,
                        each -> each instanceof AttributeValue.StringValue time
                                ? AttributeValue.of(PostgresqlText.inJson(time.value(), type, arguments::timeZone))
                                : each));
    }

    @Override
    public boolean isImplicit() {
        return this == IN_RANGE || this == JSON_TIME || this == WITHOUT_OFFSET;
    }

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public SqlType resultType() {
        return result;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return evaluation.of(operands, row, arguments);
    }
}
