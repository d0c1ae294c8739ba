package io.partita.planner.values.predicate;

import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Truth;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * What the declared facts of functions say about scalars over a tuple of which some columns are NULL. MISSING counts as NULL.
 *
 * @param isNull tests the number of a column
 */
public record NullRejection(IntPredicate isNull) {
    /** Whether a scalar is NULL too, whatever the other columns are. */
    public boolean isUnknown(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call)) {
            return scalar instanceof Scalar.Column column
                    ? isNull.test(column.index())
                    : scalar instanceof Scalar.Constant constant && !Truth.isKnown(constant.value());
        }
        return call.function() == ScalarFunctions.COALESCE
                ? call.operands().stream().allMatch(this::isUnknown)
                : hasUnknown(call, call.function()::isStrict);
    }

    private boolean hasUnknown(Scalar.Call call, IntPredicate among) {
        return IntStream.range(0, call.operands().size())
                .anyMatch(
                        place -> among.test(place) && isUnknown(call.operands().get(place)));
    }

    /** Whether a predicate cannot be true. */
    public boolean rejects(Scalar predicate) {
        if (!(predicate instanceof Scalar.Call call)) {
            return isUnknown(predicate);
        }
        List<Scalar> operands = call.operands();
        if (call.function() == ScalarFunctions.AND || call.function() == ScalarFunctions.IS_TRUE) {
            return operands.stream().anyMatch(this::rejects);
        } else if (call.function() == ScalarFunctions.OR) {
            return operands.stream().allMatch(this::rejects);
        } else if (call.function() == ScalarFunctions.NOT) {
            return cannotBeFalse(operands.get(0));
        }
        return hasUnknown(call, call.function()::rejectsNull);
    }

    private boolean cannotBeFalse(Scalar predicate) {
        if (!(predicate instanceof Scalar.Call call)) {
            return isUnknown(predicate);
        }
        List<Scalar> operands = call.operands();
        if (call.function() == ScalarFunctions.AND) {
            return operands.stream().allMatch(this::cannotBeFalse);
        } else if (call.function() == ScalarFunctions.OR) {
            return operands.stream().anyMatch(this::cannotBeFalse);
        } else if (call.function() == ScalarFunctions.NOT) {
            return rejects(operands.get(0));
        }
        return isUnknown(call.function() == ScalarFunctions.IS_NULL ? operands.get(0) : call);
    }
}
