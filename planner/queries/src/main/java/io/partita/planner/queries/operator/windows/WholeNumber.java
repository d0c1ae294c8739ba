package io.partita.planner.queries.operator.windows;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.ValueJson;
import java.math.BigDecimal;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/** Operands that count rows. */
final class WholeNumber {
    private WholeNumber() {}

    /**
     * The number, or the greatest int if it is greater; empty for NULL and MISSING.
     *
     * @param least what it must not be below
     * @throws QueryException INVALID_VALUE if it is, or is no whole number
     */
    static OptionalInt of(Scalar scalar, Row row, Arguments arguments, int least, String where) {
        AttributeValue value = scalar.evaluate(row, arguments);
        if (value == null || value == NullValue.NULL) {
            return OptionalInt.empty();
        }
        if (value instanceof NumberValue number
                && number.value().scale() <= 0
                && number.value().compareTo(BigDecimal.valueOf(least)) >= 0) {
            return OptionalInt.of(
                    number.value().min(BigDecimal.valueOf(Integer.MAX_VALUE)).intValueExact());
        }
        throw new QueryException(
                QueryErrorCode.INVALID_VALUE,
                where + " takes a whole number" + (least < 0 ? "" : " of at least " + least) + ", not "
                        + ValueJson.of(value));
    }

    /** The number for each row of a partition. A constant is evaluated once. */
    static IntFunction<OptionalInt> ofRows(Scalar scalar, WindowPartition partition, int least, String where) {
        if (!scalar.isConstant()) {
            return row -> of(scalar, partition.row(row), partition.arguments(), least, where);
        }
        OptionalInt number = of(scalar, Row.EMPTY, partition.arguments(), least, where);
        return row -> number;
    }
}
