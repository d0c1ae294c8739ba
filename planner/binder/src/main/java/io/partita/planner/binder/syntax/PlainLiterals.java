package io.partita.planner.binder.syntax;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The values of literals, which are the same in both dialects. Refusals have no position yet. */
public final class PlainLiterals {
    private PlainLiterals() {}

    /** The value of a plain literal, or null if the expression is none. */
    public static @Nullable AttributeValue value(Expression expression) {
        if (expression instanceof Expression.StringLiteral string) {
            return AttributeValue.of(string.value());
        } else if (expression instanceof Expression.NumberLiteral number) {
            return number(number.value());
        } else if (expression instanceof Expression.BooleanLiteral bool) {
            return AttributeValue.of(bool.value());
        } else if (expression instanceof Expression.NullLiteral) {
            return AttributeValue.nullValue();
        } else if (expression instanceof Expression.BinaryLiteral binary) {
            return AttributeValue.of(HexFormat.of().parseHex(binary.hex()));
        }
        return null;
    }

    private static AttributeValue number(BigDecimal value) {
        try {
            return AttributeValue.of(value);
        } catch (IllegalArgumentException outOfRange) {
            throw new QueryException(QueryErrorCode.NUMBER_OUT_OF_RANGE, String.valueOf(outOfRange.getMessage()));
        }
    }

    /** A map, list or set as one constant, if it is made of constants. */
    public static Scalar folded(Scalar.Call collection) {
        return collection.operands().stream().allMatch(Scalar.Constant.class::isInstance)
                ? new Scalar.Constant(Objects.requireNonNull(collection.evaluate(Row.EMPTY, Arguments.NONE)))
                : collection;
    }
}
