package io.partita.planner.binder.expression;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.Case;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.implicit.DrawnOnce;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Binds CASE, and other operators that repeat an operand. */
record CaseBinder(ExpressionBinder expressions) {
    Scalar conditional(Case conditional) {
        Scalar operand = conditional.operand().map(expressions::bind).orElse(null);
        return operand == null
                ? branches(conditional, null)
                : drawnOnce(List.of(operand), drawn -> branches(conditional, drawn.get(0)));
    }

    /** Binds an operator that repeats its operands, so that each of them draws its value once. */
    Scalar drawnOnce(List<Scalar> operands, Function<List<Scalar>, Scalar> operator) {
        for (int place = 0; place < operands.size(); place++) {
            Scalar operand = operands.get(place);
            if (operand.isVolatile()) {
                DrawnOnce.Mention mention =
                        new DrawnOnce.Mention(place, expressions.types().of(operand));
                List<Scalar> mentioned = new ArrayList<>(operands);
                mentioned.set(place, new Scalar.Call(mention, List.of()));
                Scalar result = drawnOnce(mentioned, operator);
                return new Scalar.Call(
                        new DrawnOnce(mention, expressions.types().of(result)), List.of(operand, result));
            }
        }
        return operator.apply(operands);
    }

    private Scalar branches(Case conditional, @Nullable Scalar operand) {
        List<Scalar> operands = new ArrayList<>();
        List<Expression> written = new ArrayList<>();
        for (Expression.When branch : conditional.branches()) {
            written.addAll(List.of(branch.condition(), branch.result()));
            operands.add(
                    operand == null
                            ? expressions.condition(branch.condition())
                            : equal(conditional.operand().orElseThrow(), operand, branch.condition()));
            operands.add(expressions.bind(branch.result()));
        }
        conditional.otherwise().ifPresent(otherwise -> operands.add(expressions.bind(otherwise)));
        conditional.otherwise().ifPresent(written::add);
        return expressions.common().call(ScalarFunctions.CASE, written, operands);
    }

    /** {@code CASE operand WHEN candidate}. */
    private Scalar equal(Expression operand, Scalar bound, Expression candidate) {
        Expression written = expressions.quoted(candidate, bound);
        return new Scalar.Call(
                ScalarFunctions.EQUAL,
                expressions.compared().of(List.of(operand, written), List.of(bound, expressions.bind(written))));
    }
}
