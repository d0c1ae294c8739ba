package io.partita.parser.syntax;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * A sum of so many terms that its tree would be too deep. It is the call {@code SUM_OF_TERMS(a, +b, -c)}, which adds from the left as
 * {@code a + b - c} does.
 */
public final class LongSum {
    /** A sum with more operators than this is such a call. */
    public static final int MOST_NESTED = 100;

    private static final String NAME = "SUM_OF_TERMS";

    private LongSum() {}

    /** The call for a tree that has so many additions and subtractions along its left edge. */
    public static Expression of(Expression tree, int operators) {
        Deque<Expression> terms = new ArrayDeque<>();
        Expression left = tree;
        for (int i = 0; i < operators; i++) {
            Expression.Arithmetic sum = (Expression.Arithmetic) left;
            terms.push(new Expression.Signed(
                    sum.operator() == Expression.ArithmeticOperator.MINUS, sum.right(), sum.position()));
            left = sum.left();
        }
        terms.push(left);
        return Expression.FunctionCall.of(
                new Identifier(NAME, false, left.position()), List.copyOf(terms), tree.position());
    }

    public static boolean is(Expression.FunctionCall call) {
        return call.arguments().size() > MOST_NESTED
                && call.name().text().equalsIgnoreCase(NAME)
                && call.equals(Expression.FunctionCall.of(call.name(), call.arguments(), call.position()));
    }

    /** The addition or subtraction of one argument. The argument before it stands for the sum so far. */
    public static Expression.Arithmetic step(List<Expression> terms, int place) {
        Expression term = terms.get(place);
        Expression.Signed signed = term instanceof Expression.Signed written
                ? written
                : new Expression.Signed(false, term, term.position());
        return new Expression.Arithmetic(
                signed.negative() ? Expression.ArithmeticOperator.MINUS : Expression.ArithmeticOperator.PLUS,
                terms.get(place - 1),
                signed.operand(),
                term.position());
    }
}
