package io.partita.planner.binder.partiql;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Statement;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.plans.WritePlan.UpdateValue;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** SET and REMOVE, in the forms that an update expression has. */
record UpdateClauseBinder(PartiqlBinding binding, OperandBinder operands) {

    Assignment bind(Statement.UpdateClause clause) {
        if (clause instanceof Statement.RemoveClause remove) {
            return new WritePlan.Remove(path(remove.path()));
        }
        Statement.SetClause set = (Statement.SetClause) clause;
        Path path = path(set.path());
        if (set.value() instanceof Expression.FunctionCall call) {
            if (OperandBinder.name(call).equals("set_add")) {
                return new WritePlan.AddToSet(path, elements(call, path));
            } else if (OperandBinder.name(call).equals("set_delete")) {
                return new WritePlan.DeleteFromSet(path, elements(call, path));
            }
        }
        return new WritePlan.SetTo(path, value(set.value()));
    }

    private Path path(Expression.PathExpression path) {
        return new PathBinder(binding).path(path);
    }

    /** The elements that {@code set_add} or {@code set_delete} is given. */
    private Scalar elements(Expression.FunctionCall call, Path assigned) {
        String name = OperandBinder.name(call).toUpperCase(Locale.ROOT);
        if (call.arguments().size() != 2) {
            throw PartiqlRefusals.invalid(
                    RefusalTexts.twoArguments(name), call.name().position());
        }
        Expression first = call.arguments().get(0);
        if (!(first instanceof Expression.PathExpression path) || !path(path).equals(assigned)) {
            throw PartiqlRefusals.invalid(RefusalTexts.firstArgumentIsAssigned(name), first.position());
        }
        Expression second = call.arguments().get(1);
        Scalar elements = operands.values().value(second, binding.literals());
        if (elements == null
                || !elements.isConstant()
                || !mayBeSet(binding.literals().type(elements))) {
            throw PartiqlRefusals.invalid(RefusalTexts.secondArgumentIsSet(name), second.position());
        }
        return elements;
    }

    private static boolean mayBeSet(@Nullable AttributeType type) {
        return type == null || type == AttributeType.SS || type == AttributeType.NS || type == AttributeType.BS;
    }

    private UpdateValue value(Expression expression) {
        if (expression instanceof Expression.PathExpression path) {
            return new WritePlan.At(path(path));
        } else if (expression instanceof Expression.FunctionCall call) {
            return function(call);
        } else if (expression instanceof Expression.Arithmetic sum
                && OperandBinder.isSum(sum)
                && !(binding.hasExtensions() && isOfNumbers(sum))) {
            UpdateValue left = operand(sum.left(), sum.operator().symbol(), AttributeType.N);
            UpdateValue right = operand(sum.right(), sum.operator().symbol(), AttributeType.N);
            return sum.operator() == Expression.ArithmeticOperator.PLUS
                    ? new WritePlan.Plus(left, right)
                    : new WritePlan.Minus(left, right);
        }
        return given(expression);
    }

    private UpdateValue operand(Expression expression, String operator, AttributeType expected) {
        UpdateValue value = value(expression);
        AttributeType type =
                value instanceof WritePlan.Given given ? binding.literals().type(given.value()) : null;
        if (type != null && type != expected) {
            throw PartiqlRefusals.operandType(operator, type.name());
        }
        return value;
    }

    /** The driver computes such a sum itself, because an endpoint takes only one operator in a value. */
    private static boolean isOfNumbers(Expression expression) {
        return expression instanceof Expression.Arithmetic sum
                ? isOfNumbers(sum.left()) && isOfNumbers(sum.right())
                : expression instanceof Expression.NumberLiteral || expression instanceof Expression.Parameter;
    }

    private UpdateValue function(Expression.FunctionCall call) {
        String name = OperandBinder.name(call);
        if (name.equals("list_append")) {
            List<Expression> lists = OperandBinder.arguments(call, 2);
            return new WritePlan.ListAppend(
                    operand(lists.get(0), name, AttributeType.L), operand(lists.get(1), name, AttributeType.L));
        }
        binding.extension(() -> operands.unsupported(call));
        if (name.equals("if_not_exists")) {
            List<Expression> arguments = OperandBinder.arguments(call, 2);
            Scalar.Attribute attribute = (Scalar.Attribute) operands.path(arguments.get(0), name);
            return new WritePlan.AtOrElse(attribute.path(), value(arguments.get(1)));
        }
        return given(call);
    }

    private UpdateValue given(Expression expression) {
        Scalar value = operands.operand(expression, binding.literals());
        if (!value.isConstant() || value instanceof Scalar.Missing) {
            throw operands.unsupported(expression);
        }
        return new WritePlan.Given(value);
    }
}
