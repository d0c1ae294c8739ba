package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.row.Row;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** IN: the operand first, then the candidates. */
final class InPredicate {
    private InPredicate() {}

    /** True if a candidate is equal; otherwise unknown if the operand or a candidate is, unless there is none. */
    static Evaluation in() {
        return (operands, row, arguments) -> {
            AttributeValue value = operands.get(0).evaluate(row, arguments);
            Set<AttributeValue> candidates = arguments.candidates().of(operands, arguments);
            if (candidates != null && !mayBeConverted(value, operands.get(1), arguments)) {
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
                    Boolean isEqual = (Truth.isKnown(value) && Truth.isKnown(each))
                            ? Comparisons.areEqual(operands.get(0), value, operand, each, arguments)
                            : null;
                    if (isEqual == null) {
                        unknown = true;
                    } else if (isEqual) {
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

    /** A set of candidates that convert has only values of one type, so the first one speaks for all. */
    private static boolean mayBeConverted(@Nullable AttributeValue value, Scalar first, Arguments arguments) {
        if (!Truth.isKnown(value) || !UntypedText.isConverting(first)) {
            return false;
        }
        AttributeValue candidate = first.evaluate(Row.EMPTY, arguments);
        return (Spread.isSpread(first) ? Spread.elements(candidate).stream() : Stream.ofNullable(candidate))
                .limit(1)
                .anyMatch(each -> each.type() != value.type() && UntypedText.converts(first, each));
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
