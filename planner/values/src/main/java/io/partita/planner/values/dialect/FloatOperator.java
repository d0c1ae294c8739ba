package io.partita.planner.values.dialect;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Arithmetic;
import io.partita.planner.values.expression.Evaluation;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.TypeBounds;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Arithmetic in DOUBLE PRECISION. */
public enum FloatOperator implements ScalarFunction {
    PLUS,
    MINUS,
    TIMES,
    DIVIDE,
    POWER,
    SQRT,
    EXP,
    LN,
    LOG;

    private final Evaluation ofOne = Arithmetic.unary(this::compute);
    private final Evaluation ofTwo = Arithmetic.binary(this::compute);

    private BigDecimal compute(BigDecimal only) {
        return compute(only, BigDecimal.ZERO);
    }

    private BigDecimal compute(BigDecimal first, BigDecimal second) {
        double left = first.doubleValue();
        double right = second.doubleValue();
        return TypeBounds.shortest(
                switch (this) {
                    case PLUS -> left + right;
                    case MINUS -> left - right;
                    case TIMES -> left * right;
                    case DIVIDE -> {
                        Arithmetic.requireDivisor(second);
                        yield left / right;
                    }
                    case POWER -> {
                        Decimals.requirePower(first, second);
                        yield left == 0 ? Math.pow(left, right) : notZero(Math.pow(left, right));
                    }
                    case SQRT -> {
                        Decimals.requireRoot(first);
                        yield Math.sqrt(left);
                    }
                    case EXP -> notZero(Math.exp(left));
                    case LN, LOG -> {
                        Decimals.requireLogarithm(first);
                        yield this == LN ? Math.log(left) : Math.log10(left);
                    }
                },
                false);
    }

    private static double notZero(double power) {
        if (power == 0) {
            throw Decimals.outOfRange();
        }
        return power;
    }

    @Override
    public String symbol() {
        return "FLOAT_" + name();
    }

    @Override
    public SqlType resultType() {
        return SqlType.NUMBER;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return (operands.size() == 1 ? ofOne : ofTwo).of(operands, row, arguments);
    }
}
