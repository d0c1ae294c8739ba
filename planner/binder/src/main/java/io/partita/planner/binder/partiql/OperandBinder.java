package io.partita.planner.binder.partiql;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.List;
import java.util.Locale;

/** What conditions compare: paths, sizes and values. */
final class OperandBinder {
    private static final String SIZE = "size";

    private final PartiqlBinding binding;
    private final ConditionBinder conditions;
    private final ValueBinder values;

    OperandBinder(PartiqlBinding binding, ConditionBinder conditions) {
        this.binding = binding;
        this.conditions = conditions;
        this.values = new ValueBinder(binding, this::fixed);
    }

    ValueBinder values() {
        return values;
    }

    static boolean isSize(Expression expression) {
        return expression instanceof Expression.FunctionCall call && name(call).equals(SIZE);
    }

    /** Function names are known in any case. */
    static String name(Expression.FunctionCall call) {
        return call.name().text().toLowerCase(Locale.ROOT);
    }

    static boolean isSum(Expression.Arithmetic arithmetic) {
        return arithmetic.operator() == Expression.ArithmeticOperator.PLUS
                || arithmetic.operator() == Expression.ArithmeticOperator.MINUS;
    }

    static List<Expression> arguments(Expression.FunctionCall call, int count) {
        if (call.arguments().size() != count) {
            throw PartiqlRefusals.operandCount(name(call), call.arguments().size());
        }
        return call.arguments();
    }

    /** An operand whose literal, if it is one, belongs to the plan. */
    Scalar fixed(Expression expression) {
        return operand(expression, Literals.FIXED);
    }

    Scalar operand(Expression expression, Literals literals) {
        if (expression instanceof Expression.PathExpression path) {
            return new Scalar.Attribute(new PathBinder(binding).path(path));
        } else if (expression instanceof Expression.FunctionCall call && isSize(call)) {
            return ScalarFunctions.SIZE.of(subject(arguments(call, 1).get(0), SIZE));
        }
        Scalar value = values.value(expression, literals);
        if (value != null) {
            return value;
        }
        binding.extension(() -> unsupported(expression));
        if (expression instanceof Expression.Arithmetic sum && isSum(sum)) {
            return sum(sum, fixed(sum.left()), fixed(sum.right()));
        }
        Scalar condition = conditions.predicate(expression);
        if (condition == null) {
            throw unsupported(expression);
        }
        return condition;
    }

    private static Scalar sum(Expression.Arithmetic sum, Scalar left, Scalar right) {
        return (sum.operator() == Expression.ArithmeticOperator.PLUS ? ScalarFunctions.PLUS : ScalarFunctions.MINUS)
                .of(left, right);
    }

    /** An operand that can only be a path. */
    Scalar path(Expression expression, String operator) {
        if (!(expression instanceof Expression.PathExpression)) {
            throw noPath(operator);
        }
        return fixed(expression);
    }

    /** A path or, as an extension, any operand. */
    Scalar subject(Expression expression, String operator) {
        if (!(expression instanceof Expression.PathExpression)) {
            binding.extension(() -> noPath(operator));
        }
        return fixed(expression);
    }

    private static QueryException noPath(String operator) {
        return PartiqlRefusals.invalid(RefusalTexts.pathRequired(operator));
    }

    QueryException unsupported(Expression expression) {
        StatementText text = binding.text();
        if (expression instanceof Expression.FunctionCall call) {
            return PartiqlRefusals.function(call.name().text(), call.name().position());
        } else if (expression instanceof Expression.Arithmetic arithmetic) {
            String symbol = arithmetic.operator().symbol();
            Position operator = text.wordAfter(arithmetic.left().position(), symbol);
            return binding.variants().expression(expression, PartiqlRefusals.operator(symbol, operator));
        } else if (expression instanceof Expression.Signed signed) {
            String symbol = signed.negative() ? "-" : "+";
            return PartiqlRefusals.operator(
                    symbol, text.wordFrom(signed.position().offset(), symbol));
        } else if (expression instanceof Expression.ScalarSubquery) {
            return PartiqlRefusals.severalTables();
        }
        return PartiqlRefusals.invalid("Expected a value or a document path", expression.position());
    }
}
