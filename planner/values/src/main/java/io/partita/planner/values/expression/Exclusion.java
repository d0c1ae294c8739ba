package io.partita.planner.values.expression;

import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Row;
import java.util.Comparator;
import java.util.List;

/** Keeps an expression that {@linkplain Scalar#canFail can fail} from the rows that a condition excludes. */
public final class Exclusion {
    private Exclusion() {}

    /** Whether a predicate is not true for a row, whatever those of its conditions would give that fail. */
    public static boolean excludes(Scalar predicate, Row row, Arguments arguments) {
        if (predicate instanceof Scalar.Call call && call.function() == ScalarFunctions.AND) {
            return call.operands().stream().anyMatch(each -> excludes(each, row, arguments));
        } else if (predicate instanceof Scalar.Call call && call.function() == ScalarFunctions.OR) {
            return call.operands().stream().allMatch(each -> excludes(each, row, arguments));
        }
        try {
            return !predicate.isVolatile() && !Truth.isTrue(predicate.evaluate(row, arguments));
        } catch (QueryException failure) {
            if (failure.isOfValue()) {
                return false;
            }
            throw failure;
        }
    }

    /** The conjuncts in their order, but those that can fail after the others. */
    public static List<Scalar> safeFirst(List<Scalar> conjuncts) {
        return conjuncts.stream().sorted(Comparator.comparing(Scalar::canFail)).toList();
    }

    /** Whether a scalar may be evaluated before an item is read, and again with it. */
    public static boolean precedesItem(Scalar scalar) {
        return !scalar.has(part -> part instanceof Scalar.Attribute || part instanceof Scalar.WholeItem)
                && !scalar.isVolatile()
                && !SubqueryFunction.isIn(scalar);
    }

    /** A value that is NULL unless all conditions are true. One that cannot fail stays as it is. */
    public static Scalar guarded(Scalar value, List<Scalar> conditions) {
        if (conditions.isEmpty() || !value.canFail()) {
            return value;
        }
        return ScalarFunctions.CASE.of(
                conditions.size() == 1
                        ? conditions.get(0)
                        : new Scalar.Call(
                                ScalarFunctions.AND,
                                safeFirst(conditions).stream()
                                        .map(ScalarFunctions.IS_TRUE::of)
                                        .toList()),
                value);
    }
}
