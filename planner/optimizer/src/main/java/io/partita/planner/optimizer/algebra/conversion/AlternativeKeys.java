package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.plans.path.Estimate;
import io.partita.planner.values.expression.Exclusion;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.SubqueryFunction;
import io.partita.planner.values.expression.UntypedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A conjunct of a join by which a row has several keys: {@code s.buyer = b.id OR s.agent = b.id}, {@code l.id IN (s.a, s.b)} or
 * {@code l.id = ANY (s.ids)}.
 *
 * @param candidates for some expressions of an item, values over the outer columns. A partner has one of them in one of these expressions
 */
record AlternativeKeys(Map<Scalar, List<Scalar>> candidates) {
    /** Returns null if the conjunct has another form. */
    static @Nullable AlternativeKeys of(Scalar conjunct) {
        AlternativeKeys keys = new AlternativeKeys(new LinkedHashMap<>());
        boolean hasForm = conjunct instanceof Scalar.Call call
                && (call.function() == ScalarFunctions.OR || call.function() == ScalarFunctions.IN)
                && !call.isVolatile()
                && !SubqueryFunction.isIn(call)
                && keys.add(call);
        return hasForm ? keys : null;
    }

    /** How many values one expression is expected to be compared with. */
    double expected() {
        return candidates.values().stream()
                .mapToDouble(values -> values.stream()
                        .mapToDouble(value -> Spread.isSpread(value) ? Estimate.SPREAD_VALUES : 1)
                        .sum())
                .average()
                .orElse(1);
    }

    private boolean add(Scalar alternative) {
        if (!(alternative instanceof Scalar.Call call) || call.operands().isEmpty()) {
            return false;
        }
        List<Scalar> operands = call.operands();
        if (call.function() == ScalarFunctions.OR) {
            return operands.stream().allMatch(this::add);
        } else if (call.function() == ScalarFunctions.AND) {
            return operands.stream().anyMatch(each -> !is(each, ScalarFunctions.OR) && add(each));
        } else if (call.function() != ScalarFunctions.EQUAL && call.function() != ScalarFunctions.IN) {
            return false;
        }
        Scalar first = operands.get(0);
        List<Scalar> others = operands.subList(1, operands.size());
        if (isOfItem(first) && others.stream().allMatch(AlternativeKeys::isValue)) {
            candidates.computeIfAbsent(first, absent -> new ArrayList<>()).addAll(others);
            return true;
        } else if (isValue(first) && others.stream().allMatch(each -> isOfItem(each) && !Spread.isSpread(each))) {
            others.forEach(each -> candidates
                    .computeIfAbsent(each, absent -> new ArrayList<>())
                    .add(first));
            return true;
        }
        return false;
    }

    private static boolean is(Scalar scalar, ScalarFunctions function) {
        return scalar instanceof Scalar.Call call && call.function() == function;
    }

    private static boolean isOfItem(Scalar scalar) {
        return !Exclusion.precedesItem(scalar)
                && !scalar.has(Scalar.Column.class::isInstance)
                && !LookedUp.isIn(scalar);
    }

    /** The values of all alternatives are computed before the join tests any pair, so none may fail. Untyped text equals several values. */
    private static boolean isValue(Scalar scalar) {
        return Exclusion.precedesItem(scalar) && !scalar.canFail() && !UntypedText.isMarked(scalar);
    }
}
