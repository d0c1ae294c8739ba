package io.partita.planner.values.aggregate;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A long sum, which is computed from the left without recursion. The first operand is the first term, and each further one is a step. Within a
 * step, a call without operands stands for the sum so far.
 *
 * @param isDeterministic false for the sum so far, so that a plan cannot compute a step by itself
 */
public record RunningSum(SqlType resultType, ValueForm form, boolean isDeterministic) implements ScalarFunction {

    @Override
    public String symbol() {
        return isDeterministic ? "sum_of_terms" : "so_far";
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue sum = operands.get(0).evaluate(row, arguments);
        for (Scalar step : operands.subList(1, operands.size())) {
            sum = filled(step, sum == null ? new Scalar.Missing() : new Scalar.Constant(sum))
                    .evaluate(row, arguments);
        }
        return sum;
    }

    private static Scalar filled(Scalar step, Scalar sum) {
        if (!(step instanceof Scalar.Call call)) {
            return step;
        } else if (call.function() instanceof RunningSum) {
            return call.operands().isEmpty() ? sum : call;
        }
        return new Scalar.Call(
                call.function(),
                call.operands().stream().map(operand -> filled(operand, sum)).toList());
    }
}
