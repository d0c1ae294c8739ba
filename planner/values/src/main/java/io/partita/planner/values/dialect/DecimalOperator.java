package io.partita.planner.values.dialect;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Arithmetic;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on NUMERIC whose results are rounded. The last operand is a constant: the largest declared scale of the others. */
public enum DecimalOperator implements ScalarFunction {
    DIVIDE,
    POWER,
    SQRT,
    EXP,
    LN,
    /** Takes the base first. */
    LOG,
    /** Rounds a mean or a variance. The second operand is the count by which its sum was divided. */
    MEAN,
    /** The root of such a variance. */
    DEVIATION;

    @Override
    public boolean isStrict(int place) {
        return true;
    }

    @Override
    public String symbol() {
        return "DECIMAL_" + name();
    }

    @Override
    public SqlType resultType() {
        return SqlType.NUMBER;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        BigDecimal[] numbers = new BigDecimal[operands.size()];
        for (int place = 0; place < numbers.length; place++) {
            AttributeValue value = operands.get(place).evaluate(row, arguments);
            if (!(value instanceof NumberValue number)) {
                arguments.reportType(row, this, operands.get(place), value, "NUMBER");
                return Truth.isKnown(value) ? null : value;
            }
            numbers[place] = number.value();
        }
        return Arithmetic.number(compute(numbers[0], numbers[1], numbers[numbers.length - 1].intValue()));
    }

    private BigDecimal compute(BigDecimal first, BigDecimal second, int declared) {
        Decimals decimals = new Decimals(Math.max(declared, Math.max(first.scale(), second.scale())));
        return switch (this) {
            case DIVIDE -> decimals.quotient(first, second);
            case POWER -> decimals.power(first, second);
            case SQRT -> decimals.root(first);
            case EXP -> decimals.exponential(first);
            case LN -> decimals.logarithm(first);
            case LOG -> decimals.logarithm(first, second);
            case MEAN -> new Decimals(declared).mean(first, second);
            case DEVIATION -> new Decimals(declared).deviation(first, second);
        };
    }
}
