package io.partita.planner.queries.access.pushdown;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** FALSE is less than TRUE in the language, but the store does not order booleans: it is told which of them to look for. */
final class BooleanOrder {
    private static final List<Boolean> BOTH = List.of(false, true);

    private BooleanOrder() {}

    /** A comparison by {@code <}, {@code <=}, {@code >} or {@code >=} that is true of booleans, too. */
    static Condition with(Condition.Comparison comparison) {
        if (comparison.right() instanceof Operand.Constant constant) {
            return constant.value() instanceof BooleanValue bound
                    ? among(comparison.left(), value -> holds(comparison.comparator(), value, bound.value()))
                    : comparison;
        } else if (comparison.left() instanceof Operand.Constant constant) {
            return constant.value() instanceof BooleanValue bound
                    ? among(comparison.right(), value -> holds(comparison.comparator(), bound.value(), value))
                    : comparison;
        }
        return comparison.left() instanceof Path && comparison.right() instanceof Path
                ? Conditions.any(List.of(comparison, ofPaths(comparison)))
                : comparison;
    }

    /** Each boolean on the left with those on the right that it may stand beside. */
    private static Condition ofPaths(Condition.Comparison comparison) {
        List<Condition> alternatives = new ArrayList<>();
        for (boolean left : BOTH) {
            Condition right = among(comparison.right(), value -> holds(comparison.comparator(), left, value));
            alternatives.add(Conditions.all(List.of(among(comparison.left(), value -> value == left), right)));
        }
        return Conditions.any(alternatives);
    }

    private static boolean holds(Comparator comparator, boolean left, boolean right) {
        return comparator.holds(Boolean.compare(left, right));
    }

    private static Condition among(Operand operand, Predicate<Boolean> wanted) {
        List<Operand> values = BOTH.stream()
                .filter(wanted)
                .map(AttributeValue::of)
                .map(Operand::of)
                .toList();
        return values.isEmpty() ? Conditions.NEVER : new Condition.In(operand, values);
    }
}
