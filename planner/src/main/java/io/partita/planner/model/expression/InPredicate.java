package io.partita.planner.model.expression;

import io.partita.engine.api.item.AttributeValue;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** IN: the operand first, then the candidates. */
final class InPredicate {
    private InPredicate() {}

    /** True if a candidate is equal; otherwise unknown if the operand or a candidate is, unless there is none. */
    static Evaluation in() {
        return (operands, row, arguments) -> {
            AttributeValue value = operands.get(0).evaluate(row, arguments);
            Set<AttributeValue> candidates = arguments.candidates().of(operands, arguments);
            if (candidates != null) {
                return lookUp(value, candidates);
            }
            arguments.spend(operands.size());
            boolean unknown = false;
            for (int i = 1; i < operands.size(); i++) {
                Scalar operand = operands.get(i);
                AttributeValue candidate = operand.evaluate(row, arguments);
                for (AttributeValue each : Spread.isSpread(operand) || candidate == null
                        ? Spread.elements(candidate)
                        : List.of(candidate)) {
                    if (!Truth.isKnown(value) || !Truth.isKnown(each)) {
                        unknown = true;
                    } else if (Comparisons.areEqual(operands.get(0), value, operand, each, arguments)) {
                        return Truth.TRUE;
                    }
                }
            }
            return unknown ? Truth.UNKNOWN : Truth.FALSE;
        };
    }

    /** Whether a candidate is exactly equal; NULL equals NULL, and MISSING equals nothing. */
    static Evaluation inExact() {
        return (operands, row, arguments) -> {
            AttributeValue value = operands.get(0).evaluate(row, arguments);
            return Truth.of(value != null && isAmong(value, operands, row, arguments));
        };
    }

    private static AttributeValue lookUp(@Nullable AttributeValue value, Set<AttributeValue> candidates) {
        if (!Truth.isKnown(value)) {
            return candidates.isEmpty() ? Truth.FALSE : Truth.UNKNOWN;
        } else if (candidates.contains(value)) {
            return Truth.TRUE;
        }
        return candidates.contains(AttributeValue.nullValue()) ? Truth.UNKNOWN : Truth.FALSE;
    }

    private static boolean isAmong(AttributeValue value, List<Scalar> operands, Row row, Arguments arguments) {
        Set<AttributeValue> candidates = arguments.candidates().of(operands, arguments);
        if (candidates != null) {
            return candidates.contains(value);
        }
        arguments.spend(operands.size());
        for (int i = 1; i < operands.size(); i++) {
            Scalar operand = operands.get(i);
            AttributeValue candidate = operand.evaluate(row, arguments);
            boolean found =
                    Spread.isSpread(operand) ? Spread.elements(candidate).contains(value) : value.equals(candidate);
            if (found) {
                return true;
            }
        }
        return false;
    }
}
