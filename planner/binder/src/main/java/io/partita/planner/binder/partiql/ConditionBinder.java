package io.partita.planner.binder.partiql;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.validation.BetweenBounds;
import io.partita.parser.syntax.Expression;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.binder.syntax.RowPredicates;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.predicate.PredicateKinds;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** WHERE. A condition is true or false, never unknown, so NOT is its exact complement. */
final class ConditionBinder {
    private static final int MAX_CANDIDATES = 100;

    private final PartiqlBinding binding;
    private final OperandBinder operands;

    ConditionBinder(PartiqlBinding binding) {
        this.binding = binding;
        this.operands = new OperandBinder(binding, this);
    }

    OperandBinder operands() {
        return operands;
    }

    Scalar condition(Expression expression) {
        Scalar predicate = predicate(expression);
        if (predicate != null) {
            return predicate;
        }
        binding.extension(() -> PartiqlRefusals.invalid("Expected a condition", expression.position()));
        return operands.fixed(expression);
    }

    /** The condition, or null if the expression is a value. */
    @Nullable
    Scalar predicate(Expression expression) {
        Expression ofValues = binding.hasExtensions() ? RowPredicates.ofValues(expression) : null;
        if (ofValues != null) {
            return condition(ofValues);
        } else if (expression instanceof Expression.And and) {
            return connected(ScalarFunctions.AND, and.operands());
        } else if (expression instanceof Expression.Or or) {
            return connected(ScalarFunctions.OR, or.operands());
        } else if (expression instanceof Expression.Not not) {
            return negated(true, condition(not.operand()));
        } else if (expression instanceof Expression.Comparison comparison) {
            return comparison(comparison);
        } else if (expression instanceof Expression.Between between) {
            return negated(between.negated(), between(between));
        } else if (expression instanceof Expression.InList in) {
            return negated(in.negated(), in(in.operand(), in.candidates()));
        } else if (expression instanceof Expression.Is is) {
            return negated(is.negated(), TypeTest.of(operands.subject(is.operand(), "IS"), is, binding));
        } else if (expression instanceof Expression.FunctionCall call) {
            return new ConditionFunctionBinder(binding, operands).condition(call);
        }
        return predicateOfSql(expression);
    }

    private @Nullable Scalar predicateOfSql(Expression expression) {
        StatementText text = binding.text();
        if (expression instanceof Expression.InCollection in) {
            if (!(in.collection() instanceof Expression.Parameter)) {
                throw PartiqlRefusals.unexpectedToken();
            }
            binding.extension(PartiqlRefusals::unexpectedToken);
            return negated(in.negated(), in(in.operand(), List.of(in.collection())));
        } else if (expression instanceof Expression.DistinctFrom distinct) {
            binding.extension(() -> PartiqlRefusals.operator(
                    "DISTINCT", text.wordAfter(distinct.left().position(), "DISTINCT")));
            Scalar left = operands.fixed(distinct.left());
            Scalar right = operands.fixed(distinct.right());
            return negated(
                    !distinct.negated(),
                    PredicateKinds.notDistinct(ScalarFunctions.EQUAL.of(left, right), left, right));
        } else if (expression instanceof Expression.Like like) {
            throw binding.variants().like(like);
        } else if (expression instanceof Expression.Exists) {
            throw PartiqlRefusals.function(
                    "EXISTS", text.wordFrom(expression.position().offset(), "EXISTS"));
        } else if (expression instanceof Expression.InQuery || expression instanceof Expression.Quantified) {
            throw binding.variants().subquery(expression);
        }
        return null;
    }

    private Scalar connected(ScalarFunctions connective, List<Expression> expressions) {
        List<Scalar> conditions = new ArrayList<>(expressions.size());
        for (Expression expression : expressions) {
            conditions.add(condition(expression));
        }
        return new Scalar.Call(connective, conditions);
    }

    private static Scalar negated(boolean negated, Scalar condition) {
        return negated ? ScalarFunctions.NOT.of(PredicateKinds.settled(condition)) : condition;
    }

    /** Literals that are compared with literals stay in the plan, so that {@code 1 = 0} reads nothing. */
    private Scalar operand(Expression expression, Expression counterpart) {
        boolean readsItem =
                counterpart instanceof Expression.PathExpression || counterpart instanceof Expression.FunctionCall;
        Scalar scalar = operands.operand(expression, readsItem ? binding.literals() : Literals.FIXED);
        return PredicateKinds.isPredicate(scalar) ? PredicateKinds.settled(scalar) : scalar;
    }

    private Scalar comparison(Expression.Comparison comparison) {
        ScalarFunctions function = switch (comparison.operator()) {
            case EQUAL -> ScalarFunctions.EQUAL_EXACT;
            case NOT_EQUAL -> ScalarFunctions.NOT_EQUAL_EXACT;
            case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
                ScalarFunctions.valueOf(comparison.operator().name());
        };
        if (isCondition(comparison.left())) {
            Scalar left = PredicateKinds.settled(condition(comparison.left()));
            return truth(function, List.of(left, operand(comparison.right(), comparison.left())), 0);
        } else if (isCondition(comparison.right())) {
            Scalar right = PredicateKinds.settled(condition(comparison.right()));
            return truth(function, List.of(operand(comparison.left(), comparison.right()), right), 1);
        }
        return compared(
                function,
                List.of(
                        operand(comparison.left(), comparison.right()),
                        operand(comparison.right(), comparison.left())));
    }

    private Scalar compared(ScalarFunctions function, List<Scalar> sides) {
        Scalar.Call call = new Scalar.Call(function, sides);
        if (isEquality(function)) {
            return PredicateSimplifier.attributeFirst(call, function);
        }
        sides.forEach(side -> checkOrdered(function, side));
        return call;
    }

    private static boolean isEquality(ScalarFunctions function) {
        return function == ScalarFunctions.EQUAL_EXACT || function == ScalarFunctions.NOT_EQUAL_EXACT;
    }

    /** A condition that is itself compared: {@code attribute_exists(a) = false}. */
    private Scalar truth(ScalarFunctions function, List<Scalar> sides, int conditionSide) {
        if (!(Literals.FIXED.value(sides.get(1 - conditionSide)) instanceof BooleanValue wanted)) {
            binding.extension(() -> PartiqlRefusals.operandType(function.symbol(), "CONDITION"));
        } else if (isEquality(function)) {
            return negated(wanted.value() != (function == ScalarFunctions.EQUAL_EXACT), sides.get(conditionSide));
        }
        return compared(function, sides);
    }

    private static boolean isCondition(Expression expression) {
        return expression instanceof Expression.And
                || expression instanceof Expression.Or
                || expression instanceof Expression.Not
                || expression instanceof Expression.Comparison
                || expression instanceof Expression.Between
                || expression instanceof Expression.InList
                || expression instanceof Expression.Is
                || (expression instanceof Expression.FunctionCall && !OperandBinder.isSize(expression));
    }

    private Scalar between(Expression.Between between) {
        Expression subject = between.operand();
        if (between.symmetric()) {
            throw PartiqlRefusals.operator(
                    "SYMMETRIC", binding.text().wordFrom(subject.position().offset(), "SYMMETRIC"));
        }
        List<Scalar> all =
                List.of(operand(subject, subject), operand(between.low(), subject), operand(between.high(), subject));
        // The driver compares any subject with the bounds.
        all.subList(binding.hasExtensions() ? 1 : 0, 3).forEach(each -> checkOrdered(ScalarFunctions.BETWEEN, each));
        if (all.get(1) instanceof Scalar.Constant low
                && all.get(2) instanceof Scalar.Constant high
                && low.value().type() == high.value().type()) {
            String fault = BetweenBounds.fault(low.value(), high.value());
            if (fault != null) {
                binding.extension(() -> PartiqlRefusals.invalid(fault));
            }
        }
        return new Scalar.Call(ScalarFunctions.BETWEEN, all);
    }

    private Scalar in(Expression subject, List<Expression> candidates) {
        if (candidates.size() > MAX_CANDIDATES) {
            throw PartiqlRefusals.invalid(RefusalTexts.tooManyCandidates(candidates.size()));
        } else if (candidates.isEmpty()) {
            binding.extension(() -> PartiqlRefusals.operandCount("IN", 0));
            return new Scalar.Constant(AttributeValue.of(false));
        }
        List<Scalar> all = new ArrayList<>(candidates.size() + 1);
        candidates.forEach(candidate -> all.add(operand(candidate, subject)));
        all.add(0, operand(subject, subject));
        return new Scalar.Call(ScalarFunctions.IN_EXACT, all);
    }

    private void checkOrdered(ScalarFunctions function, Scalar operand) {
        AttributeType type = binding.literals().type(operand);
        if (type != null && !type.isOrdered()) {
            throw PartiqlRefusals.operandType(function.symbol(), type.name());
        }
    }
}
