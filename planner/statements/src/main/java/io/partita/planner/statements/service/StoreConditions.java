package io.partita.planner.statements.service;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.AttributeTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Translates a bound WHERE without extensions term by term. Unlike a pushed-down condition it is not simplified: policies
 * see every attribute that the text names, and page tokens count reads in the order of the text.
 */
final class StoreConditions {
    private StoreConditions() {}

    static List<Condition> of(List<Scalar> conditions) {
        List<Condition> translated = new ArrayList<>(conditions.size());
        for (Scalar condition : conditions) {
            translated.add(of(condition));
        }
        return translated;
    }

    static Condition of(Scalar condition) {
        Scalar.Call call = (Scalar.Call) condition;
        ScalarFunctions function = (ScalarFunctions) call.function();
        return switch (function) {
            case AND -> new Condition.And(of(call.operands()));
            case OR -> new Condition.Or(of(call.operands()));
            case NOT -> not(of(call.operands().get(0)));
            case IS_TRUE -> of(call.operands().get(0));
            case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
                term(PredicateSimplifier.attributeFirst(call, function));
            default -> term(call);
        };
    }

    private static Condition not(Condition condition) {
        return condition instanceof Condition.NotExists absent
                ? new Condition.Exists(absent.path())
                : new Condition.Not(condition);
    }

    private static Condition term(Scalar.Call call) {
        ScalarFunctions function = (ScalarFunctions) call.function();
        List<Operand> operands =
                call.operands().stream().map(StoreConditions::operand).toList();
        Operand first = operands.get(0);
        return switch (function) {
            case EQUAL_EXACT -> new Condition.Comparison(Comparator.EQUAL, first, operands.get(1));
            case NOT_EQUAL_EXACT -> new Condition.Comparison(Comparator.NOT_EQUAL, first, operands.get(1));
            case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
                new Condition.Comparison(Comparator.valueOf(function.name()), first, operands.get(1));
            case BETWEEN -> new Condition.Between(first, operands.get(1), operands.get(2));
            case IN_EXACT -> new Condition.In(first, operands.subList(1, operands.size()));
            case IS_MISSING -> new Condition.NotExists((Path) first);
            case IS_NULL_EXACT -> new Condition.HasType(first, AttributeType.NULL);
            case HAS_TYPE ->
                new Condition.HasType(
                        first, AttributeTypes.named(operands.get(1).in(Item.EMPTY)));
            case BEGINS_WITH -> new Condition.BeginsWith(first, operands.get(1));
            case CONTAINS -> new Condition.Contains(first, operands.get(1));
            default -> throw new IllegalArgumentException("no condition of a store: " + function);
        };
    }

    private static Operand operand(Scalar operand) {
        if (operand instanceof Scalar.Call size && size.function() == ScalarFunctions.SIZE) {
            return new Operand.Size((Path) operand(size.operands().get(0)));
        }
        return operand instanceof Scalar.Attribute attribute ? attribute.path() : Operand.of(value(operand));
    }

    static AttributeValue value(Scalar constant) {
        return Objects.requireNonNull(constant.evaluate(Row.EMPTY, Arguments.NONE));
    }
}
