package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.Row;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Evaluates an expression earlier than the statement does, to read or hold fewer rows. A later step evaluates it again, and reports its failure. */
public enum EarlyEvaluation implements ScalarFunction {
    /** A condition that keeps the rows for which it fails. */
    CONDITION,
    /** A value that a join looks up. It carries its failure to the reader, which gets it from {@link LookedUp#VALUE}. */
    BOUND;

    private static final String FAILURE = Hidden.PREFIX + "failure";

    public Scalar of(Scalar operand) {
        return operand.canFail() ? new Scalar.Call(this, List.of(operand)) : operand;
    }

    /** Returns a looked-up value, or throws the failure that it carries. */
    static @Nullable AttributeValue outcome(@Nullable AttributeValue value) {
        if (value instanceof AttributeValue.MapValue map
                && map.entries().get(FAILURE) instanceof AttributeValue.StringValue message) {
            throw new QueryException(QueryErrorCode.INVALID_VALUE, message.value());
        }
        return value;
    }

    @Override
    public String symbol() {
        return "early";
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        try {
            return operands.get(0).evaluate(row, arguments);
        } catch (QueryException failure) {
            if (!failure.isOfValue()) {
                throw failure;
            }
            return this == CONDITION
                    ? Truth.TRUE
                    : AttributeValue.of(Map.of(FAILURE, AttributeValue.of(String.valueOf(failure.getMessage()))));
        }
    }
}
