package io.partita.planner.queries.access.pushdown;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Moments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.OperandTypes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Says comparisons, BETWEEN and IN as conditions, where they are TRUE and where they are FALSE. */
final class ComparisonTranslator {
    /** The most candidates of one IN in a condition. */
    private static final int MAX_CANDIDATES = 100;

    private final Arguments arguments;

    ComparisonTranslator(Arguments arguments) {
        this.arguments = arguments;
    }

    /** Where {@code left = right} is TRUE, or where it is FALSE. */
    Condition equal(boolean wanted, List<Scalar> operands) {
        if (isUnknown(operands.get(0)) || isUnknown(operands.get(1))) {
            return Conditions.NEVER;
        }
        for (int i = 0; i < 2; i++) {
            if (isAmbiguous(operands.get(i))) {
                return in(wanted, List.of(operands.get(1 - i), operands.get(i)));
            }
        }
        Operand left = operand(operands.get(0));
        Operand right = operand(operands.get(1));
        if (wanted) {
            // The store finds two NULLs equal.
            Condition notBothNull =
                    left instanceof Path path && right instanceof Path ? Conditions.notNull(path) : Conditions.ALWAYS;
            return Conditions.all(List.of(notBothNull, new Condition.Comparison(Comparator.EQUAL, left, right)));
        }
        return Conditions.all(List.of(
                Conditions.known(left),
                Conditions.known(right),
                new Condition.Comparison(Comparator.NOT_EQUAL, left, right)));
    }

    Condition equalExact(boolean wanted, List<Scalar> operands) {
        if (isMissing(operands.get(0)) || isMissing(operands.get(1))) {
            return Conditions.of(!wanted);
        }
        return new Condition.Comparison(
                wanted ? Comparator.EQUAL : Comparator.NOT_EQUAL, operand(operands.get(0)), operand(operands.get(1)));
    }

    /** Unknown between different types, so FALSE is where the opposite holds. */
    Condition ordered(boolean wanted, Comparator comparator, List<Scalar> operands) {
        for (Scalar operand : operands) {
            checkOrdered(comparator.symbol(), operand);
        }
        if (isUnknown(operands.get(0)) || isUnknown(operands.get(1))) {
            return Conditions.NEVER;
        }
        Comparator holding = wanted ? comparator : opposite(comparator);
        Operand left = operand(operands.get(0));
        Operand right = operand(operands.get(1));
        if (isAmbiguous(operands.get(0))) {
            return anyReading(
                    operands.get(0), right, value -> new Condition.Comparison(holding, Operand.of(value), right));
        } else if (isAmbiguous(operands.get(1))) {
            return anyReading(
                    operands.get(1), left, value -> new Condition.Comparison(holding, left, Operand.of(value)));
        }
        return BooleanOrder.with(new Condition.Comparison(holding, left, right));
    }

    private boolean isAmbiguous(Scalar operand) {
        return UntypedText.isMarked(operand) && UntypedText.isAmbiguous(operand.evaluate(Row.EMPTY, arguments));
    }

    /** The store orders only values of one type, so at most one reading of the text applies to an item. */
    private Condition anyReading(
            Scalar text, Operand subject, Function<AttributeValue, Condition.Comparison> comparison) {
        AttributeValue value = known(text).orElseThrow();
        BigDecimal seconds = UntypedText.epochSeconds(value, arguments);
        if (seconds == null) {
            return Conditions.any(UntypedText.equalValues(text, value, arguments).stream()
                    .filter(reading -> OperandTypes.isOrdered(reading.type()))
                    .map(comparison)
                    .map(BooleanOrder::with)
                    .toList());
        }
        Condition countsSeconds = Conditions.all(List.of(
                new Condition.Comparison(
                        Comparator.LESS, subject, Operand.of(AttributeValue.of(Moments.LEAST_MILLISECONDS))),
                new Condition.Comparison(
                        Comparator.GREATER,
                        subject,
                        Operand.of(AttributeValue.of(Moments.LEAST_MILLISECONDS.negate())))));
        return Conditions.any(List.of(
                comparison.apply(value),
                Conditions.all(List.of(countsSeconds, comparison.apply(AttributeValue.of(seconds)))),
                Conditions.all(List.of(
                        Conditions.not(countsSeconds),
                        comparison.apply(AttributeValue.of(seconds.movePointRight(3)))))));
    }

    Condition between(boolean wanted, List<Scalar> operands) {
        AttributeValue low = bound(operands.get(1));
        AttributeValue high = bound(operands.get(2));
        if (operands.stream().anyMatch(this::isAmbiguous)) {
            List<Condition> sides = List.of(
                    ordered(wanted, Comparator.GREATER_OR_EQUAL, operands.subList(0, 2)),
                    ordered(wanted, Comparator.LESS_OR_EQUAL, List.of(operands.get(0), operands.get(2))));
            return wanted ? Conditions.all(sides) : Conditions.any(sides);
        }
        Operand operand = operand(operands.get(0));
        if (!wanted) {
            return Conditions.any(
                    List.of(outside(Comparator.LESS, operand, low), outside(Comparator.GREATER, operand, high)));
        }
        if (low == null || high == null || low.type() != high.type()) {
            return Conditions.NEVER;
        } else if (low.type() == AttributeType.BOOL) {
            return Conditions.all(List.of(
                    BooleanOrder.with(new Condition.Comparison(Comparator.GREATER_OR_EQUAL, operand, Operand.of(low))),
                    BooleanOrder.with(new Condition.Comparison(Comparator.LESS_OR_EQUAL, operand, Operand.of(high)))));
        }
        // The store refuses a low bound above the high one.
        if (Values.compare(low, high) > 0) {
            return Conditions.NEVER;
        }
        return new Condition.Between(operand, Operand.of(low), Operand.of(high));
    }

    private static Condition outside(Comparator comparator, Operand operand, @Nullable AttributeValue bound) {
        return bound == null
                ? Conditions.NEVER
                : BooleanOrder.with(new Condition.Comparison(comparator, operand, Operand.of(bound)));
    }

    Condition in(boolean wanted, List<Scalar> operands) {
        List<AttributeValue> candidates = candidates(operands, AttributeValue.nullValue());
        boolean hasNull = candidates.removeIf(candidate -> candidate.type() == AttributeType.NULL);
        Operand operand = operand(operands.get(0));
        if (wanted) {
            return amongChunks(operand, candidates);
        } else if (hasNull) {
            return Conditions.NEVER;
        } else if (candidates.isEmpty()) {
            return Conditions.ALWAYS;
        }
        return Conditions.all(List.of(Conditions.known(operand), Conditions.not(amongChunks(operand, candidates))));
    }

    /** Where the operand is exactly one of the candidates. */
    Condition inExact(List<Scalar> operands) {
        return amongChunks(operand(operands.get(0)), candidates(operands, null));
    }

    private static Condition amongChunks(Operand operand, List<AttributeValue> candidates) {
        List<Condition> chunks = new ArrayList<>();
        for (int from = 0; from < candidates.size(); from += MAX_CANDIDATES) {
            List<AttributeValue> chunk = candidates.subList(from, Math.min(from + MAX_CANDIDATES, candidates.size()));
            chunks.add(new Condition.In(operand, chunk.stream().map(Operand::of).toList()));
        }
        return Conditions.any(chunks);
    }

    /** The candidates, with something in place of those that are MISSING, or without them. */
    private List<AttributeValue> candidates(List<Scalar> operands, @Nullable AttributeValue forMissing) {
        List<AttributeValue> candidates = new ArrayList<>(operands.size());
        for (Scalar candidate : operands.subList(1, operands.size())) {
            AttributeValue value = candidate.evaluate(Row.EMPTY, arguments);
            if (Spread.isSpread(candidate)) {
                Spread.elements(value)
                        .forEach(each -> candidates.addAll(UntypedText.equalValues(candidate, each, arguments)));
            } else if (value != null) {
                candidates.addAll(UntypedText.equalValues(candidate, value, arguments));
            } else if (forMissing != null) {
                candidates.add(forMissing);
            }
        }
        return candidates;
    }

    /** The value of a constant operand, unless it is NULL or MISSING. */
    Optional<AttributeValue> known(Scalar constant) {
        AttributeValue value = constant.evaluate(Row.EMPTY, arguments);
        return value == null || value.type() == AttributeType.NULL ? Optional.empty() : Optional.of(value);
    }

    /** Lets the function itself refuse operands that it does not take. */
    void check(ScalarFunctions function, List<Scalar> operands) {
        function.evaluate(operands, Row.EMPTY, arguments);
    }

    private void checkOrdered(String operator, Scalar operand) {
        if (operand.isConstant()) {
            AttributeValue value = operand.evaluate(Row.EMPTY, arguments);
            if (value != null) {
                OperandTypes.requireOrdered(operator, value);
            }
        }
    }

    private @Nullable AttributeValue bound(Scalar operand) {
        checkOrdered("BETWEEN", operand);
        return known(operand).orElse(null);
    }

    private boolean isUnknown(Scalar operand) {
        return operand.isConstant() && known(operand).isEmpty();
    }

    private boolean isMissing(Scalar operand) {
        return operand.isConstant() && operand.evaluate(Row.EMPTY, arguments) == null;
    }

    private Operand operand(Scalar scalar) {
        if (scalar instanceof Scalar.Attribute attribute) {
            return attribute.path();
        } else if (scalar.isConstant()) {
            AttributeValue value = scalar.evaluate(Row.EMPTY, arguments);
            return Operand.of(value == null ? AttributeValue.nullValue() : value);
        } else if (scalar instanceof Scalar.Call call
                && call.function() == ScalarFunctions.SIZE
                && call.operands().get(0) instanceof Scalar.Attribute attribute) {
            return new Operand.Size(attribute.path());
        }
        throw new IllegalArgumentException("cannot be pushed: " + scalar);
    }

    private static Comparator opposite(Comparator comparator) {
        return switch (comparator) {
            case LESS -> Comparator.GREATER_OR_EQUAL;
            case LESS_OR_EQUAL -> Comparator.GREATER;
            case GREATER -> Comparator.LESS_OR_EQUAL;
            case GREATER_OR_EQUAL -> Comparator.LESS;
            case EQUAL, NOT_EQUAL -> throw new IllegalArgumentException("no order: " + comparator);
        };
    }
}
