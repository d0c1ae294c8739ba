package io.partita.planner.binder.write;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.Arithmetic;
import io.partita.parser.syntax.Expression.ArithmeticOperator;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.plans.WritePlan.UpdateValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Locale;

/** The right sides of SET as an update expression has them, for the functions that only the store has. */
final class UpdateValueBinder {
    private final Binding binding;
    private final ExpressionBinder expressions;
    private final Scalar assigned;

    /**
     * @param assigned the attribute or path on the left side
     */
    UpdateValueBinder(Binding binding, ExpressionBinder expressions, Scalar assigned) {
        this.binding = binding;
        this.expressions = expressions;
        this.assigned = assigned;
    }

    UpdateValue bind(Expression expression) {
        if (expression instanceof Arithmetic arithmetic
                && isSum(arithmetic)
                && !isConstant(arithmetic)
                && !expressions.arithmetic().isOfTimes(arithmetic)) {
            return sum(arithmetic);
        } else if (expression instanceof FunctionCall call && is(call, "LIST_APPEND")) {
            checkTwo(call);
            return new WritePlan.ListAppend(
                    bind(call.arguments().get(0)), bind(call.arguments().get(1)));
        } else if (expression instanceof FunctionCall call && is(call, "IF_NOT_EXISTS")) {
            return defaulting(call);
        }
        Scalar value = expressions.bindValue(expression);
        expressions.parameters().expect(expression, assigned);
        if (value instanceof Scalar.Attribute attribute) {
            return WriteScope.isSubquery(attribute.path().attribute())
                    ? new WritePlan.Computed(value)
                    : new WritePlan.At(attribute.path());
        } else if (value instanceof Scalar.Missing) {
            throw BindingRefusals.invalid("MISSING cannot be assigned: REMOVE the attribute", expression.position());
        } else if (value.isConstant()) {
            return new WritePlan.Given(value);
        }
        return new WritePlan.Computed(value);
    }

    private static boolean isSum(Arithmetic arithmetic) {
        return arithmetic.operator() == ArithmeticOperator.PLUS || arithmetic.operator() == ArithmeticOperator.MINUS;
    }

    /** Whether nothing in it can be an attribute: then it is one value, and evaluated as any other. */
    private static boolean isConstant(Expression expression) {
        if (expression instanceof Arithmetic arithmetic) {
            return isConstant(arithmetic.left()) && isConstant(arithmetic.right());
        }
        return expression instanceof Expression.NumberLiteral || expression instanceof Expression.Parameter;
    }

    private UpdateValue sum(Arithmetic arithmetic) {
        UpdateValue left = operand(arithmetic.left());
        UpdateValue right = operand(arithmetic.right());
        return arithmetic.operator() == ArithmeticOperator.PLUS
                ? new WritePlan.Plus(left, right)
                : new WritePlan.Minus(left, right);
    }

    private UpdateValue operand(Expression expression) {
        UpdateValue value = bind(expression);
        binding.parameters().expect(expression, SqlType.NUMBER, null);
        if (value instanceof WritePlan.Given given) {
            AttributeType type = binding.literals().type(given.value());
            if (type != null && type != AttributeType.N) {
                throw BindingRefusals.at(
                        new QueryException(
                                QueryErrorCode.TYPE_MISMATCH,
                                "An operand in the update expression has an incorrect data type"),
                        expression.position());
            }
        }
        return value;
    }

    /** Whether a value is made by functions that only the store has, or a sum of such. */
    static boolean hasStoreFunctions(Expression expression) {
        if (expression instanceof Arithmetic arithmetic && isSum(arithmetic)) {
            return hasStoreFunctions(arithmetic.left()) || hasStoreFunctions(arithmetic.right());
        }
        return expression instanceof FunctionCall call && (is(call, "LIST_APPEND") || is(call, "IF_NOT_EXISTS"));
    }

    private UpdateValue defaulting(FunctionCall call) {
        checkTwo(call);
        if (!(expressions.bind(call.arguments().get(0)) instanceof Scalar.Attribute attribute)) {
            throw BindingRefusals.invalid(
                    call.name().text() + " in SET takes an attribute and a value for when it is absent",
                    call.arguments().get(0).position());
        }
        binding.names().tested(attribute.path().attribute());
        return new WritePlan.AtOrElse(attribute.path(), bind(call.arguments().get(1)));
    }

    static boolean isSetFunction(FunctionCall call) {
        return is(call, "SET_ADD") || is(call, "SET_DELETE");
    }

    private static boolean is(FunctionCall call, String name) {
        return call.name().text().equalsIgnoreCase(name);
    }

    /** {@code SET p = set_add(p, <<..>>)}. */
    Assignment setFunction(FunctionCall call, Path path) {
        String name = call.name().text().toUpperCase(Locale.ROOT);
        if (call.arguments().size() != 2) {
            throw refused(RefusalTexts.twoArguments(name), call);
        }
        List<Expression> arguments = call.arguments();
        if (!(expressions.bind(arguments.get(0)) instanceof Scalar.Attribute attribute)
                || !attribute.path().equals(path)) {
            throw refused(RefusalTexts.firstArgumentIsAssigned(name), arguments.get(0));
        }
        Scalar elements = expressions.bindValue(arguments.get(1));
        expressions.parameters().expect(arguments.get(1), assigned);
        AttributeType type = binding.literals().type(elements);
        boolean set = type == null || type == AttributeType.SS || type == AttributeType.NS || type == AttributeType.BS;
        if (!set || !elements.isConstant()) {
            throw refused(RefusalTexts.secondArgumentIsSet(name), arguments.get(1));
        }
        return name.equals("SET_ADD")
                ? new WritePlan.AddToSet(path, elements)
                : new WritePlan.DeleteFromSet(path, elements);
    }

    private QueryException refused(String message, Expression expression) {
        return BindingRefusals.invalid(message, expression.position());
    }

    private void checkTwo(FunctionCall call) {
        if (call.arguments().size() != 2) {
            throw refused(call.name().text().toUpperCase(Locale.ROOT) + " must have exactly two arguments", call);
        }
    }
}
