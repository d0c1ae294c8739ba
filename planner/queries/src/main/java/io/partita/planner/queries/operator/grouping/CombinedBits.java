package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arithmetic;
import io.partita.planner.values.row.Row;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** BIT_AND, BIT_OR and BIT_XOR of the numbers among the values. */
final class CombinedBits implements Accumulator.Mergeable {
    private final BinaryOperator<BigInteger> operator;
    private @Nullable BigInteger bits;

    CombinedBits(BinaryOperator<BigInteger> operator) {
        this.operator = operator;
    }

    @Override
    public void add(AttributeValue value, Row row) {
        merge(value);
    }

    @Override
    public AttributeValue state() {
        return result();
    }

    @Override
    public void merge(AttributeValue state) {
        if (state instanceof AttributeValue.NumberValue number) {
            BigInteger next = number.value().toBigInteger();
            bits = bits == null ? next : operator.apply(bits, next);
        }
    }

    @Override
    public AttributeValue result() {
        return bits == null ? AttributeValue.nullValue() : Arithmetic.number(new BigDecimal(bits));
    }
}
