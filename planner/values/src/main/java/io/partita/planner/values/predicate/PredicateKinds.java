package io.partita.planner.values.predicate;

import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Which scalars are predicates, and which of those have two values. */
public final class PredicateKinds {
    private static final Set<ScalarFunctions> TWO_VALUED = EnumSet.of(
            ScalarFunctions.EQUAL_EXACT,
            ScalarFunctions.NOT_EQUAL_EXACT,
            ScalarFunctions.IN_EXACT,
            ScalarFunctions.IS_TRUE,
            ScalarFunctions.IS_NULL,
            ScalarFunctions.IS_NULL_EXACT,
            ScalarFunctions.IS_MISSING,
            ScalarFunctions.HAS_TYPE);

    private static final Set<ScalarFunctions> THREE_VALUED = EnumSet.of(
            ScalarFunctions.EQUAL,
            ScalarFunctions.NOT_EQUAL,
            ScalarFunctions.LESS,
            ScalarFunctions.LESS_OR_EQUAL,
            ScalarFunctions.GREATER,
            ScalarFunctions.GREATER_OR_EQUAL,
            ScalarFunctions.AND,
            ScalarFunctions.OR,
            ScalarFunctions.NOT,
            ScalarFunctions.BETWEEN,
            ScalarFunctions.IN,
            ScalarFunctions.BEGINS_WITH,
            ScalarFunctions.CONTAINS,
            ScalarFunctions.LIKE,
            ScalarFunctions.ILIKE);

    private PredicateKinds() {}

    /** Whether the value of a scalar is true, false or unknown. */
    public static boolean isPredicate(Scalar scalar) {
        return scalar instanceof Scalar.Call call
                && call.function() instanceof ScalarFunctions function
                && (TWO_VALUED.contains(function) || THREE_VALUED.contains(function));
    }

    /** Whether a predicate is nothing but comparisons of such attributes as dates or times with constants. */
    public static boolean areTimesOf(Scalar predicate, Predicate<String> attributes) {
        return PredicateSimplifier.conjunctsOf(predicate).stream().allMatch(conjunct -> {
            KeyTerm term = KeyTerm.time(conjunct) == null ? null : KeyTerm.of(conjunct);
            return term != null && attributes.test(term.attribute());
        });
    }

    /** The predicate with unknown made false. */
    public static Scalar settled(Scalar predicate) {
        return isSettled(predicate) ? predicate : new Scalar.Call(ScalarFunctions.IS_TRUE, List.of(predicate));
    }

    private static boolean isSettled(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call) || !(call.function() instanceof ScalarFunctions function)) {
            return false;
        }
        return switch (function) {
            case AND, OR, NOT -> call.operands().stream().allMatch(PredicateKinds::isSettled);
            default -> TWO_VALUED.contains(function);
        };
    }

    /** IS NOT DISTINCT FROM: the operands are equal, or each is NULL or MISSING. */
    public static Scalar notDistinct(Scalar equal, Scalar left, Scalar right) {
        return ScalarFunctions.OR.of(
                settled(equal),
                ScalarFunctions.AND.of(ScalarFunctions.IS_NULL.of(left), ScalarFunctions.IS_NULL.of(right)));
    }
}
