package io.partita.planner.values.predicate;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Brings a predicate into the form that the choice of a path reads: AND and OR flat, NOT at the leaves where
 * three-valued logic allows it, constants folded, the attribute on the left of a comparison.
 *
 * <p>What comes out is true, false and unknown exactly where the predicate was.
 */
public final class PredicateSimplifier {
    private static final Scalar TRUE = new Scalar.Constant(AttributeValue.of(true));
    private static final Scalar FALSE = new Scalar.Constant(AttributeValue.of(false));

    private final Set<String> neverAbsent;

    /**
     * @param neverAbsent attributes that every item has, with a value that is not NULL: those of its keys
     */
    public PredicateSimplifier(Set<String> neverAbsent) {
        this.neverAbsent = neverAbsent;
    }

    /** For items that are read by a key, which is that of their table or of an index. */
    public static PredicateSimplifier ofKeys(KeySchema table, KeySchema read) {
        Set<String> keys = new HashSet<>();
        table.attributes().forEach(attribute -> keys.add(attribute.name()));
        read.attributes().forEach(attribute -> keys.add(attribute.name()));
        return new PredicateSimplifier(keys);
    }

    /** The conjuncts of the predicate in this form; none if it is always true. */
    public List<Scalar> conjuncts(@Nullable Scalar predicate) {
        return predicate == null ? List.of() : conjunctsOf(simplify(predicate));
    }

    public static List<Scalar> conjunctsOf(Scalar predicate) {
        if (predicate instanceof Scalar.Call call && call.function() == ScalarFunctions.AND) {
            return call.operands();
        }
        return predicate.equals(TRUE) ? List.of() : List.of(predicate);
    }

    /** The AND of the conjuncts, or null of none. */
    public static @Nullable Scalar conjunction(List<Scalar> conjuncts) {
        return switch (conjuncts.size()) {
            case 0 -> null;
            case 1 -> conjuncts.get(0);
            default -> new Scalar.Call(ScalarFunctions.AND, conjuncts);
        };
    }

    /** Visits each operand once: a second visit would double the work with each level of nesting. */
    public Scalar simplify(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call) || !(call.function() instanceof ScalarFunctions function)) {
            return scalar;
        }
        return switch (function) {
            case AND, OR -> connect(function, call.operands(), this::simplify);
            case NOT -> not(simplify(call.operands().get(0)));
            case IS_NULL, IS_NULL_EXACT, IS_MISSING ->
                isNeverAbsent(call.operands().get(0)) ? FALSE : fold(call);
            case EQUAL, EQUAL_EXACT -> equality(attributeFirst(call, function), true);
            case NOT_EQUAL, NOT_EQUAL_EXACT -> equality(attributeFirst(call, function), false);
            case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL -> fold(attributeFirst(call, function));
            default -> fold(call);
        };
    }

    /** The flat AND or OR of the operands, each of which the step brings into the simple form. */
    private static Scalar connect(ScalarFunctions function, List<Scalar> operands, UnaryOperator<Scalar> step) {
        Scalar neutral = function == ScalarFunctions.AND ? TRUE : FALSE;
        Scalar decisive = function == ScalarFunctions.AND ? FALSE : TRUE;
        Set<Scalar> flat = new LinkedHashSet<>();
        for (Scalar operand : operands) {
            Scalar simple = step.apply(operand);
            if (simple.equals(decisive)) {
                return decisive;
            }
            if (simple instanceof Scalar.Call call && call.function() == function) {
                flat.addAll(call.operands());
            } else if (!simple.equals(neutral)) {
                flat.add(simple);
            }
        }
        if (flat.isEmpty()) {
            return neutral;
        }
        return flat.size() == 1 ? flat.iterator().next() : evaluated(new Scalar.Call(function, List.copyOf(flat)));
    }

    /** The negation of a predicate that is simplified already. */
    private static Scalar not(Scalar simple) {
        if (!(simple instanceof Scalar.Call call) || !(call.function() instanceof ScalarFunctions function)) {
            return evaluated(new Scalar.Call(ScalarFunctions.NOT, List.of(simple)));
        }
        List<Scalar> operands = call.operands();
        return switch (function) {
            case NOT -> operands.get(0);
            case AND -> connect(ScalarFunctions.OR, operands, PredicateSimplifier::not);
            case OR -> connect(ScalarFunctions.AND, operands, PredicateSimplifier::not);
            case EQUAL -> new Scalar.Call(ScalarFunctions.NOT_EQUAL, operands);
            case NOT_EQUAL -> new Scalar.Call(ScalarFunctions.EQUAL, operands);
            case EQUAL_EXACT -> new Scalar.Call(ScalarFunctions.NOT_EQUAL_EXACT, operands);
            case NOT_EQUAL_EXACT -> new Scalar.Call(ScalarFunctions.EQUAL_EXACT, operands);
            case LESS -> new Scalar.Call(ScalarFunctions.GREATER_OR_EQUAL, operands);
            case LESS_OR_EQUAL -> new Scalar.Call(ScalarFunctions.GREATER, operands);
            case GREATER -> new Scalar.Call(ScalarFunctions.LESS_OR_EQUAL, operands);
            case GREATER_OR_EQUAL -> new Scalar.Call(ScalarFunctions.LESS, operands);
            // The two comparisons would each have a copy of the operand.
            case BETWEEN ->
                operands.get(0).isLarge() || operands.get(0).isVolatile()
                        ? ScalarFunctions.NOT.of(simple)
                        : connect(
                                ScalarFunctions.OR,
                                List.of(
                                        comparison(ScalarFunctions.LESS, operands.get(0), operands.get(1)),
                                        comparison(ScalarFunctions.GREATER, operands.get(0), operands.get(2))),
                                UnaryOperator.identity());
            default -> new Scalar.Call(ScalarFunctions.NOT, List.of(simple));
        };
    }

    /** {@code (predicate) = true} is the predicate, and {@code (predicate) = false} is its negation. */
    private Scalar equality(Scalar.Call call, boolean wanted) {
        Scalar left = call.operands().get(0);
        Scalar right = call.operands().get(1);
        if (isNeverAbsent(left) && left.equals(right)) {
            return wanted ? TRUE : FALSE;
        }
        if (PredicateKinds.isPredicate(left) && (right.equals(TRUE) || right.equals(FALSE))) {
            return right.equals(TRUE) == wanted ? simplify(left) : not(simplify(left));
        }
        return fold(call);
    }

    private static Scalar comparison(ScalarFunctions function, Scalar left, Scalar right) {
        return evaluated(attributeFirst(new Scalar.Call(function, List.of(left, right)), function));
    }

    private boolean isNeverAbsent(Scalar scalar) {
        return scalar instanceof Scalar.Attribute attribute
                && attribute.path().isTopLevel()
                && neverAbsent.contains(attribute.path().attribute());
    }

    /** The same comparison with a constant on the right side. */
    public static Scalar.Call attributeFirst(Scalar.Call call, ScalarFunctions function) {
        Scalar left = call.operands().get(0);
        Scalar right = call.operands().get(1);
        if (!left.isConstant() || right.isConstant()) {
            return call;
        }
        ScalarFunctions turned = Objects.requireNonNullElse(LookedUp.mirrored(function), function);
        return new Scalar.Call(turned, List.of(right, left));
    }

    private Scalar fold(Scalar.Call call) {
        List<Scalar> operands = new ArrayList<>(call.operands().size());
        call.operands().forEach(operand -> operands.add(simplify(operand)));
        return evaluated(new Scalar.Call(call.function(), operands));
    }

    /** The value of a call of literals; what fails is left alone, to fail where and if it is evaluated. */
    public static Scalar evaluated(Scalar.Call folded) {
        if (comparesWithNull(folded)) {
            return new Scalar.Constant(AttributeValue.nullValue());
        }
        if (!folded.function().isDeterministic()
                || !folded.operands().stream().allMatch(PredicateSimplifier::isLiteral)) {
            return folded;
        }
        try {
            AttributeValue value = folded.evaluate(Row.EMPTY, Arguments.NONE);
            return value == null ? new Scalar.Missing() : new Scalar.Constant(value);
        } catch (QueryException refused) {
            return folded;
        }
    }

    private static boolean comparesWithNull(Scalar.Call call) {
        if (!(call.function() instanceof ScalarFunctions function)) {
            return false;
        }
        return switch (function) {
            case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
                call.operands().stream().anyMatch(PredicateSimplifier::isNull);
            default -> false;
        };
    }

    private static boolean isNull(Scalar scalar) {
        return scalar instanceof Scalar.Missing
                || (scalar instanceof Scalar.Constant constant && constant.value() == AttributeValue.nullValue());
    }

    private static boolean isLiteral(Scalar scalar) {
        return scalar instanceof Scalar.Constant || scalar instanceof Scalar.Missing;
    }
}
