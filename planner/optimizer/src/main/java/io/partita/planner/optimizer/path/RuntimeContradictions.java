package io.partita.planner.optimizer.path;

import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.predicate.ComputedKey;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What has to be true of the values of a statement, so that any item can satisfy conjuncts: the conditions on one
 * attribute must not exclude each other. {@link Contradictions} tells only what makes all plans of a shape the same;
 * here every value that is known when the statement is executed counts.
 */
public final class RuntimeContradictions {
    private static final Scalar TRUE = new Scalar.Constant(AttributeValue.of(true));

    private final List<Scalar> conjuncts;
    private final Set<Scalar> conditions = new LinkedHashSet<>();

    private RuntimeContradictions(List<Scalar> conjuncts) {
        this.conjuncts = conjuncts;
    }

    /** Constant scalars: where one of them is not true, no item satisfies the conjuncts. */
    public static List<Scalar> conditions(List<Scalar> conjuncts) {
        RuntimeContradictions found = new RuntimeContradictions(conjuncts);
        found.collect();
        return List.copyOf(found.conditions);
    }

    /** Whether a condition cannot be true, whatever the values of the execution are. */
    public static boolean isImpossible(Scalar condition) {
        Scalar simple = new PredicateSimplifier(Set.of()).simplify(condition);
        return (simple instanceof Scalar.Constant || simple instanceof Scalar.Missing) && !simple.equals(TRUE);
    }

    private void collect() {
        for (Scalar conjunct : conjuncts) {
            if (conjunct.isConstant()) {
                add(conjunct, List.of(conjunct));
            }
            KeyTerm term = KeyTerm.of(conjunct);
            for (Scalar other : conjuncts) {
                KeyTerm further =
                        other == conjunct || KeyTerm.time(other) != KeyTerm.time(conjunct) ? null : KeyTerm.of(other);
                if (term != null && further != null && further.attribute().equals(term.attribute())) {
                    compare(term, (Scalar.Call) other, further);
                }
            }
        }
    }

    private void compare(KeyTerm term, Scalar.Call other, KeyTerm further) {
        if (term instanceof KeyTerm.Equality equality) {
            addAnyOf(equality, other);
        }
        for (KeyTerm.Bound lower : bounds(term, true)) {
            for (KeyTerm.Bound upper : bounds(further, false)) {
                boolean both = lower.isInclusive() && upper.isInclusive();
                add(
                        new Scalar.Call(
                                both ? ScalarFunctions.LESS_OR_EQUAL : ScalarFunctions.LESS,
                                List.of(lower.value(), upper.value())),
                        List.of(lower.value(), upper.value()));
            }
        }
    }

    /** One of the values satisfies the other condition. */
    private void addAnyOf(KeyTerm.Equality equality, Scalar.Call other) {
        if (!(ComputedKey.unordered(other.operands().get(0)) instanceof Scalar.Attribute)
                || equality.values().stream().anyMatch(Spread::isSpread)) {
            return;
        }
        List<Scalar> rest = other.operands().subList(1, other.operands().size());
        List<Scalar> values = new ArrayList<>(rest);
        List<Scalar> alternatives = new ArrayList<>();
        for (Scalar value : equality.values()) {
            List<Scalar> operands = new ArrayList<>();
            operands.add(value);
            operands.addAll(rest);
            alternatives.add(new Scalar.Call(other.function(), operands));
            values.add(value);
        }
        add(alternatives.size() == 1 ? alternatives.get(0) : new Scalar.Call(ScalarFunctions.OR, alternatives), values);
    }

    /** What a join looks up by is known to each batch alone. */
    private void add(Scalar condition, List<Scalar> values) {
        boolean isLiteral = values.stream().allMatch(value -> KnownValues.CONSTANTS.value(value) != null);
        boolean isTrue = isLiteral
                && new PredicateSimplifier(Set.of()).simplify(condition).equals(TRUE);
        if (!isTrue && values.stream().noneMatch(Spread::isLookedUp)) {
            List<Scalar> operands = new ArrayList<>(List.of(condition));
            operands.addAll(values.stream().anyMatch(UntypedText::isMarked) ? values : List.of());
            conditions.add(operands.size() == 1 ? condition : new Scalar.Call(new UnlessAmbiguous(), operands));
        }
    }

    private static List<KeyTerm.Bound> bounds(KeyTerm term, boolean lower) {
        if (term instanceof KeyTerm.Bound bound) {
            return bound.isLower() == lower ? List.of(bound) : List.of();
        } else if (term instanceof KeyTerm.Interval interval) {
            return List.of(
                    lower
                            ? new KeyTerm.Bound(interval.attribute(), Comparator.GREATER_OR_EQUAL, interval.low())
                            : new KeyTerm.Bound(interval.attribute(), Comparator.LESS_OR_EQUAL, interval.high()));
        }
        return List.of();
    }

    /** Evaluates its first operand, but is true if another operand stands for several values that the others may tell apart. */
    private record UnlessAmbiguous() implements ScalarFunction {
        @Override
        public String symbol() {
            return "unless_ambiguous";
        }

        @Override
        public boolean isImplicit() {
            return true;
        }

        @Override
        public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
            boolean isAmbiguous = false;
            boolean converts = false;
            Set<AttributeType> types = EnumSet.noneOf(AttributeType.class);
            for (Scalar operand : operands.subList(1, operands.size())) {
                AttributeValue given = operand.evaluate(row, arguments);
                for (AttributeValue value :
                        Spread.isSpread(operand) || given == null ? Spread.elements(given) : List.of(given)) {
                    isAmbiguous |= UntypedText.isMarked(operand) && UntypedText.isAmbiguous(value);
                    converts |= UntypedText.converts(operand, value);
                    types.add(value.type());
                }
            }
            isAmbiguous |= converts && types.size() > 1;
            return (isAmbiguous ? TRUE : operands.get(0)).evaluate(row, arguments);
        }
    }
}
