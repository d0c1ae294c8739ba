package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.SortItem;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Aggregates of sorted values: {@code PERCENTILE_CONT(0.5) WITHIN GROUP (ORDER BY x)} is bound as a function of x, whose
 * second operand is the fraction. {@code MEDIAN(x)} and {@code MODE(x)} say the same in other words.
 */
final class OrderedSetBinder {
    private static final BigDecimal HALF = new BigDecimal("0.5");

    private OrderedSetBinder() {}

    static boolean binds(AggregateFunction function) {
        return switch (function) {
            case PERCENTILE_CONT, PERCENTILE_DISC, MODE -> true;
            default -> false;
        };
    }

    /** The call with what is sorted as its first argument. */
    static FunctionCall rewritten(FunctionCall call, AggregateFunction function) {
        String name = call.name().text();
        boolean ofValue = name.equalsIgnoreCase("MEDIAN")
                || (function == AggregateFunction.MODE && call.arguments().size() == 1);
        if (call.over().isPresent()) {
            throw BindingRefusals.invalid(
                    name + " takes no window; group by what the window is partitioned by", call.position());
        } else if (call.distinct()) {
            throw BindingRefusals.invalid(name + " takes no DISTINCT", call.position());
        } else if (ofValue != call.withinGroup().isEmpty() || call.withinGroup().size() > 1) {
            throw BindingRefusals.invalid(
                    name + (ofValue ? " takes no WITHIN GROUP" : " needs one value to sort by: " + usage(function)),
                    call.position());
        }
        List<Expression> arguments = new ArrayList<>(call.arguments());
        List<SortItem> order = call.withinGroup();
        if (ofValue) {
            Expression value = arguments.get(0);
            order = List.of(new SortItem(value, SortItem.Direction.DEFAULT, Optional.empty(), value.position()));
            if (function != AggregateFunction.MODE) {
                arguments.add(new Expression.NumberLiteral(HALF, call.position()));
            }
        } else {
            arguments.add(0, order.get(0).expression());
        }
        return new FunctionCall(
                call.name(), false, false, arguments, order, call.filter(), call.over(), call.position());
    }

    private static String usage(AggregateFunction function) {
        return function + (function == AggregateFunction.MODE ? "()" : "(0.5)") + " WITHIN GROUP (ORDER BY ...)";
    }

    /** Requires a fraction that is the same for all rows. */
    static void checkFraction(FunctionCall call, List<Scalar> operands) {
        if (operands.size() > 1 && !operands.get(1).isConstant()) {
            throw BindingRefusals.invalid(
                    "the fraction of " + call.name().text() + " is a number from 0 to 1, the same for all rows",
                    call.arguments().get(0).position());
        }
    }
}
