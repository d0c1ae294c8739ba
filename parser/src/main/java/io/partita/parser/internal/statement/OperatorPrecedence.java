package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.Arithmetic;
import io.partita.parser.syntax.Expression.ArithmeticOperator;
import io.partita.parser.syntax.LongSum;
import io.partita.parser.syntax.Position;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.IntStream;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;

/** Groups the flat list of operands and operators: {@code ^}, then {@code * / %}, then {@code + -}, then all others, each from the left. */
final class OperatorPrecedence {
    /** @param signs the additions and subtractions along the left edge of the tree, outside of parentheses */
    private record Part(Expression tree, int signs, Token first, Token last) {
        Part(Expression tree, Token first, Token last) {
            this(tree, 0, first, last);
        }

        Expression expression() {
            return signs > LongSum.MOST_NESTED ? LongSum.of(tree, signs) : tree;
        }
    }

    private final Source source;
    private final ExpressionBuilder expressions;
    private final boolean areArrowsOperators;
    private final Deque<Part> parts = new ArrayDeque<>();
    private final Deque<Token> operators = new ArrayDeque<>();

    /** @param areArrowsOperators whether an arrow binds as {@code ||} does, and not as a step of a path */
    OperatorPrecedence(Source source, ExpressionBuilder expressions, boolean areArrowsOperators) {
        this.areArrowsOperators = areArrowsOperators;
        this.source = source;
        this.expressions = expressions;
    }

    Expression group(PartitaParser.ArithmeticContext context) {
        push(context, 0);
        for (int i = 1; i < context.getChildCount(); i += 2) {
            Token operator = ((TerminalNode) context.getChild(i)).getSymbol();
            Token before = ((PartitaParser.OperandContext) context.getChild(i - 1)).start;
            if (areArrowsOperators
                    && before.getType() == PartitaParser.BIT_NOT
                    && strength(operator) > strength(before)) {
                throw source.unsupported(before, "write parentheses to say what ~ applies to, as in ~(a + 1)");
            }
            while (!operators.isEmpty() && strength(operators.element()) >= strength(operator)) {
                join();
            }
            operators.push(operator);
            push(context, i + 1);
        }
        return joinAll().expression();
    }

    private Part joinAll() {
        while (!operators.isEmpty()) {
            join();
        }
        return parts.pop();
    }

    /** The grammar gives the arrows to the operand before them. As operators, they apply to all that stands to their left. */
    private void push(PartitaParser.ArithmeticContext context, int place) {
        PartitaParser.OperandContext operand = (PartitaParser.OperandContext) context.getChild(place);
        int end = operand.getChildCount();
        int[] arrows = areArrowsOperators ? arrows(operand) : new int[0];
        if (arrows.length == 0) {
            parts.push(new Part(expressions.operand(operand), operand.start, operand.stop));
            return;
        }
        parts.push(new Part(
                expressions.operand(operand, arrows[0]),
                operand.start,
                ExpressionBuilder.last(operand.getChild(arrows[0] - 1))));
        Part left = joinAll();
        int last = arrows[arrows.length - 1];
        PartitaParser.CastStepContext arrow = (PartitaParser.CastStepContext) operand.getChild(last);
        // In d -> n - 1, the key is the difference.
        boolean keyGoesOn = arrow.STRING() == null
                && context.getChild(place + 1) instanceof TerminalNode next
                && strength(next.getSymbol()) > strength(arrow.start);
        parts.push(new Part(
                expressions.withSteps(left.expression(), left.first(), operand, arrows[0], keyGoesOn ? last : end),
                left.first(),
                operand.stop));
        if (keyGoesOn) {
            Token first = ExpressionBuilder.first(arrow.getChild(1));
            operators.push(arrow.start);
            parts.push(new Part(
                    expressions.withSteps(expressions.key(arrow), first, operand, last + 1, end), first, operand.stop));
        }
    }

    private static int[] arrows(PartitaParser.OperandContext operand) {
        return IntStream.range(0, operand.getChildCount())
                .filter(at -> operand.getChild(at) instanceof PartitaParser.CastStepContext step && isCall(step.start))
                .toArray();
    }

    private static boolean isCall(Token sign) {
        return switch (sign.getType()) {
            case PartitaParser.OPERATOR, PartitaParser.ARROW, PartitaParser.TEXT_ARROW, PartitaParser.PATH_ARROW ->
                true;
            default -> false;
        };
    }

    private void join() {
        Part right = parts.pop();
        Part left = parts.pop();
        Token sign = operators.pop();
        Position position = source.position(left.first(), right.last());
        boolean adds = sign.getType() == PartitaParser.PLUS || sign.getType() == PartitaParser.MINUS;
        Expression joined = isCall(sign)
                ? expressions.operator(sign, left.expression(), right.expression(), position)
                : new Arithmetic(
                        operator(sign.getType()), adds ? left.tree() : left.expression(), right.expression(), position);
        parts.push(new Part(joined, adds ? left.signs() + 1 : 0, left.first(), right.last()));
    }

    private static int strength(Token sign) {
        if (isCall(sign) || sign.getType() == PartitaParser.BIT_NOT) {
            return sign.getText().equals("^") ? 4 : 1;
        }
        return switch (operator(sign.getType())) {
            case CONCATENATE -> 1;
            case PLUS, MINUS -> 2;
            case TIMES, DIVIDE, REMAINDER -> 3;
        };
    }

    private static ArithmeticOperator operator(int type) {
        return switch (type) {
            case PartitaParser.PLUS -> ArithmeticOperator.PLUS;
            case PartitaParser.MINUS -> ArithmeticOperator.MINUS;
            case PartitaParser.STAR -> ArithmeticOperator.TIMES;
            case PartitaParser.SLASH -> ArithmeticOperator.DIVIDE;
            case PartitaParser.PERCENT -> ArithmeticOperator.REMAINDER;
            default -> ArithmeticOperator.CONCATENATE;
        };
    }
}
