package io.partita.planner.values.dialect;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.Numbers;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives its first operand, or fails where that number would make a result wrong. */
public enum CheckedNumber implements ScalarFunction {
    /** The days that are added to a date. */
    WHOLE_DAYS,
    /** A sum, and the size of its smallest term. */
    COMPLETE_SUM;

    @Override
    public boolean isStrict(int place) {
        return place == 0;
    }

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public SqlType resultType() {
        return SqlType.NUMBER;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        if (!(value instanceof NumberValue number)) {
            return value;
        } else if (this == WHOLE_DAYS && number.value().scale() > 0) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "a date counts whole days, not " + number.text()
                            + "; round the number, or multiply it by INTERVAL '1 day'");
        } else if (this == COMPLETE_SUM
                && operands.get(1).evaluate(row, arguments) instanceof NumberValue least
                && least.value()
                                .scaleByPowerOfTen(Numbers.MAX_DIGITS)
                                .compareTo(number.value().abs())
                        < 0) {
            throw new QueryException(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE,
                    "the " + Numbers.MAX_DIGITS + " digits of this sum would leave out its term " + least.text()
                            + "; write SUM(ROUND(value, digits)) to allow that");
        }
        return value;
    }
}
