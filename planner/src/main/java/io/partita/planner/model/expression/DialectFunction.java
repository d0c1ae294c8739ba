package io.partita.planner.model.expression;

import io.partita.engine.api.item.AttributeValue;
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
    TEXT(SqlType.STRING, DialectFunction::text);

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
