package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.syntax.AssignedPart;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.And;
import io.partita.parser.syntax.Expression.Cast;
import io.partita.parser.syntax.Expression.Exists;
import io.partita.parser.syntax.Expression.Not;
import io.partita.parser.syntax.Expression.NumberLiteral;
import io.partita.parser.syntax.Expression.Or;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Expression.RowValue;
import io.partita.parser.syntax.Expression.ScalarSubquery;
import io.partita.parser.syntax.Expression.Signed;
import io.partita.parser.syntax.Expression.StepInto;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.TypeName;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** Expressions, from OR down to the single value. */
final class ExpressionBuilder {
    private final Source source;
    private final Builders builders;
    private final boolean isPostgresql;

    ExpressionBuilder(Source source, Builders builders, boolean isPostgresql) {
        this.isPostgresql = isPostgresql;
        this.source = source;
        this.builders = builders;
    }

    boolean isPostgresql() {
        return isPostgresql;
    }

    Expression expression(PartitaParser.ExpressionContext context) {
        int count = context.getChildCount();
        if (count == 1) {
            return conjunction((PartitaParser.ConjunctionContext) context.getChild(0));
        }
        List<Expression> operands = new ArrayList<>(count / 2 + 1);
        for (int i = 0; i < count; i += 2) {
            operands.add(conjunction((PartitaParser.ConjunctionContext) context.getChild(i)));
        }
        return new Or(operands, source.position(context));
    }

    private Expression conjunction(PartitaParser.ConjunctionContext context) {
        int count = context.getChildCount();
        if (count == 1) {
            return predicate(context, 0);
        }
        List<Expression> operands = new ArrayList<>(count / 2 + 1);
        int first = 0;
        for (int i = 0; i < count; i++) {
            if (context.getChild(i) instanceof PartitaParser.PredicateContext predicate) {
                operands.add(negated(context, first, i, predicate.stop));
                first = i + 2;
            }
        }
        return operands.size() == 1 ? operands.get(0) : new And(operands, source.position(context));
    }

    private Expression predicate(PartitaParser.ConjunctionContext context, int at) {
        return builders.predicates().predicate((PartitaParser.PredicateContext) context.getChild(at));
    }

    /** The predicate at an index, with a NOT at each index from the first one on. */
    private Expression negated(PartitaParser.ConjunctionContext context, int first, int at, Token end) {
        Expression negated = predicate(context, at);
        for (int i = at - 1; i >= first; i--) {
            Token not = ((TerminalNode) context.getChild(i)).getSymbol();
            negated = new Not(negated, source.position(not, end));
        }
        return negated;
    }

    List<Expression> expressions(PartitaParser.ExpressionsContext context) {
        return separated(context, 0);
    }

    List<Expression> optional(PartitaParser.@Nullable ExpressionsContext context) {
        return context == null ? List.of() : expressions(context);
    }

    /** The expressions among a context's children, from an index on. */
    List<Expression> separated(ParserRuleContext context, int from) {
        List<Expression> expressions = new ArrayList<>(context.getChildCount() / 2 + 1);
        for (int i = from; i < context.getChildCount(); i++) {
            if (context.getChild(i) instanceof PartitaParser.ExpressionContext expression) {
                expressions.add(expression(expression));
            }
        }
        return expressions;
    }

    Expression arithmetic(PartitaParser.ArithmeticContext context) {
        if (context.getChildCount() == 1) {
            return operand((PartitaParser.OperandContext) context.getChild(0));
        }
        return new OperatorPrecedence(source, this, isPostgresql).group(context);
    }

    Expression operand(PartitaParser.OperandContext context) {
        return operand(context, context.getChildCount());
    }

    /** An operand without its children from an index on. */
    Expression operand(PartitaParser.OperandContext context, int end) {
        int at = 0;
        while (context.getChild(at) instanceof TerminalNode sign
                && sign.getSymbol().getType() != PartitaParser.PARAMETER) {
            at++;
        }
        Expression operand = unsigned(context, at, end);
        for (int i = at - 1; i >= 0; i--) {
            Token sign = ((TerminalNode) context.getChild(i)).getSymbol();
            operand = sign.getType() == PartitaParser.BIT_NOT
                    ? call("BITNOT", sign, List.of(operand), source.position(sign, context.stop))
                    : signed(sign.getType() == PartitaParser.MINUS, operand, source.position(sign, context.stop));
        }
        return operand;
    }

    /** Signs belong to a number; - - 1 is 1. */
    private static Expression signed(boolean negative, Expression operand, Position position) {
        return operand instanceof NumberLiteral number
                ? new NumberLiteral(negative ? number.value().negate() : number.value(), position)
                : new Signed(negative, operand, position);
    }

    /** The value at an index with the steps and casts behind it. */
    private Expression unsigned(PartitaParser.OperandContext context, int at, int end) {
        int casts = end;
        while (context.getChild(casts - 1) instanceof PartitaParser.CastStepContext) {
            casts--;
        }
        return withSteps(uncast(context, at, casts), first(context.getChild(at)), context, casts, end);
    }

    /** Applies the casts, arrows and subscripts between two indexes of an operand to a value that begins at a token. */
    Expression withSteps(Expression value, Token first, PartitaParser.OperandContext context, int from, int end) {
        Expression cast = value;
        for (int i = from; i < end; i++) {
            PartitaParser.CastStepContext step = (PartitaParser.CastStepContext) context.getChild(i);
            Position position = source.position(first, step.stop);
            if (step.subscript() != null) {
                cast = subscript(cast, step.subscript(), position);
                continue;
            } else if (hasComputedKey(step) || (step.AT_ZONE() != null && isCastToText(context.getChild(i + 1)))) {
                Expression key = key(step);
                while (context.getChild(i + 1) instanceof PartitaParser.CastStepContext next
                        && next.typeName() != null) {
                    key = new Cast(key, builders.names().type(next.typeName()), false, key.position());
                    position = source.position(first, next.stop);
                    i++;
                }
                cast = step.AT_ZONE() == null
                        ? operator(step.start, cast, key, position)
                        : inZone(cast, step, key, position);
                continue;
            }
            cast = step.AT_ZONE() != null
                    ? inZone(cast, step, key(step), position)
                    : step.typeName() == null
                            ? entry(cast, step, position)
                            : new Cast(cast, builders.names().type(step.typeName()), false, position);
        }
        return cast;
    }

    /** The call that one of PostgreSQL's operators stands for. */
    Expression operator(Token sign, Expression left, Expression right, Position position) {
        return call(OperatorSigns.FUNCTIONS.get(source.text(sign)), sign, List.of(left, right), position);
    }

    Expression call(String function, Token sign, List<Expression> arguments, Position position) {
        return Expression.FunctionCall.of(new Identifier(function, false, source.position(sign)), arguments, position);
    }

    /** Whether it is an arrow that no step of a path can stand for. */
    private static boolean hasComputedKey(PartitaParser.CastStepContext step) {
        boolean isLiteral = step.STRING() != null || (step.INTEGER() != null && step.MINUS() == null);
        return step.PATH_ARROW() != null || ((step.ARROW() != null || step.TEXT_ARROW() != null) && !isLiteral);
    }

    /** The value after an arrow or AT TIME ZONE. */
    Expression key(PartitaParser.CastStepContext step) {
        Position at = source.position(first(step.getChild(1)), step.stop);
        if (step.STRING() != null) {
            return new Expression.StringLiteral(LiteralBuilder.unquote(source.text(step.stop)), at);
        } else if (step.INTEGER() != null) {
            return signed(
                    step.MINUS() != null,
                    new NumberLiteral(BigDecimal.valueOf(builders.names().number(step.stop, "a list index")), at),
                    at);
        } else if (step.list() != null) {
            return builders.literals().list(step.list());
        } else if (step.cast() != null) {
            return builders.calls().construct(step.cast());
        } else if (step.collection() != null) {
            return collection(step.collection());
        }
        return step.parenthesized() == null ? value(step.getChild(1)) : parenthesized(step.parenthesized());
    }

    /** A value that begins at a token, with further subscripts and wildcards. */
    Expression subscripted(Expression base, Token first, List<PartitaParser.SubscriptContext> steps) {
        Expression value = base;
        for (PartitaParser.SubscriptContext step : steps) {
            value = subscript(value, step, source.position(first, step.stop));
        }
        return value;
    }

    /** {@code a[i]}, {@code a[i:j]} and wildcards, with the steps after them. */
    private Expression subscript(Expression base, PartitaParser.SubscriptContext step, Position position) {
        if (step.WILDCARD() != null) {
            return NestedBuilder.intoEach(
                    NestedBuilder.wildcard(base, source.text(step.start).startsWith("["), position),
                    List.of(),
                    stepsAfter(step),
                    position);
        } else if (step.COLON() == null && NestedBuilder.hasWildcard(base, position)) {
            return NestedBuilder.intoEach(base, bounds(step), stepsAfter(step), position);
        }

        if (isPostgresql && step.COLON() != null && touchesSubscript(step)) {
            throw source.unsupported(
                    step.start, "slices of several dimensions are not supported; take the inner arrays one by one");
        }
        Expression element = call(
                "SUBSCRIPT",
                step.start,
                Stream.concat(Stream.of(base), bounds(step).stream()).toList(),
                position);
        List<PathStep> steps = stepsAfter(step);
        return steps.isEmpty() ? element : new StepInto(element, steps, position);
    }

    /** Whether another subscript stands right before or after one. */
    private boolean touchesSubscript(PartitaParser.SubscriptContext step) {
        return source.text().startsWith("]", step.start.getStartIndex() - 1)
                || source.text().startsWith("[", step.RBRACKET().getSymbol().getStopIndex() + 1);
    }

    /** The one value of a subscript, or the two of a slice. */
    private List<Expression> bounds(PartitaParser.SubscriptContext step) {
        Position at = source.position(step);
        Expression low = step.low == null ? new NumberLiteral(BigDecimal.ONE, at) : arithmetic(step.low);
        return step.COLON() == null
                ? List.of(low)
                : List.of(
                        low,
                        step.high == null
                                ? new NumberLiteral(BigDecimal.valueOf(Integer.MAX_VALUE), at)
                                : arithmetic(step.high));
    }

    private List<PathStep> stepsAfter(PartitaParser.SubscriptContext step) {
        return builders.names()
                .steps(step, step.getChildCount() - step.pathStep().size(), step.getChildCount());
    }

    /** The value of an assignment, with the computed subscripts of its target. */
    Expression assigned(List<PartitaParser.SubscriptContext> steps, Expression value) {
        List<Expression> subscripts = new ArrayList<>();
        for (PartitaParser.SubscriptContext step : steps) {
            if (step.WILDCARD() != null) {
                throw source.failure(
                        step.start,
                        "a wildcard cannot be written; assign the whole value, as in SET a = ARRAY(SELECT … FROM t.a AS x)");
            }
            List<Expression> bounds = bounds(step);
            subscripts.add(bounds.size() == 1 ? bounds.get(0) : new RowValue(bounds, source.position(step)));
            stepsAfter(step).forEach(literal -> subscripts.add(AssignedPart.subscript(literal)));
        }
        return new AssignedPart(subscripts, value).toExpression();
    }

    private Expression inZone(
            Expression time, PartitaParser.CastStepContext context, Expression zone, Position position) {
        return call("AT_TIME_ZONE", context.start, List.of(time, zone), position);
    }

    /** In {@code t AT TIME ZONE 'utc'::text}, as the catalog spells it, the cast belongs to the zone. */
    private static boolean isCastToText(@Nullable ParseTree step) {
        return step instanceof PartitaParser.CastStepContext cast
                && cast.typeName() != null
                && cast.typeName().getText().equalsIgnoreCase("text");
    }

    /** PostgreSQL's {@code a -> 'b'} is {@code a.b}, and {@code a ->> 'b'} its text. */
    private Expression entry(Expression base, PartitaParser.CastStepContext context, Position position) {
        PathStep step = builders.names().entry(context.stop);
        Expression entry = base instanceof PathExpression path
                ? builders.read(new PathExpression(
                        path.root(),
                        Stream.concat(path.steps().stream(), Stream.of(step)).toList(),
                        position))
                : new StepInto(base, List.of(step), position);
        return context.TEXT_ARROW() == null
                ? entry
                : new Cast(entry, new TypeName("VARCHAR", List.of(), position), false, position);
    }

    private Expression uncast(PartitaParser.OperandContext context, int at, int end) {
        ParseTree child = context.getChild(at);
        if (child instanceof PartitaParser.ValueNameContext name) {
            return named(name, context, at, end);
        }
        Expression value = value(child);
        if (at == end - 1) {
            return value;
        }
        return new StepInto(
                value,
                builders.names().steps(context, at + 1, end),
                source.position(first(child), last(context.getChild(end - 1))));
    }

    static Token first(ParseTree tree) {
        return tree instanceof ParserRuleContext rule ? rule.start : ((TerminalNode) tree).getSymbol();
    }

    static Token last(ParseTree tree) {
        return tree instanceof ParserRuleContext rule ? rule.stop : ((TerminalNode) tree).getSymbol();
    }

    private Expression value(ParseTree value) {
        if (value instanceof PartitaParser.LiteralContext literal) {
            Expression constant = builders.literals().literal(literal);
            // To PostgreSQL, N'..' is a CHAR, whose blanks at the end are padding.
            return isPostgresql
                            && constant instanceof Expression.StringLiteral text
                            && source.text().regionMatches(true, literal.start.getStartIndex(), "N'", 0, 2)
                    ? new Expression.StringLiteral(text.value().replaceFirst("(?<! ) ++\\z", ""), text.position())
                    : constant;
        }
        return value instanceof TerminalNode parameter
                ? builders.literals().parameter(parameter.getSymbol())
                : primary((PartitaParser.PrimaryContext) value);
    }

    Expression collection(PartitaParser.CollectionContext context) {
        return named(context.valueName(), context, 0, context.getChildCount());
    }

    /** A path, or a call and steps into its value; the name is a child at an index, and what follows belongs to it. */
    private Expression named(PartitaParser.ValueNameContext name, ParserRuleContext context, int at, int end) {
        Position position = source.position(name.start, last(context.getChild(end - 1)));
        if (!(context.getChild(at + 1) instanceof PartitaParser.ArgumentsContext arguments)) {
            return builders.read(new PathExpression(
                    builders.names().name(name), builders.names().steps(context, at + 1, end), position));
        }
        Expression call = insertedOr(builders.calls().call(name.start, arguments));
        List<PathStep> steps = builders.names().steps(context, at + 2, end);
        return steps.isEmpty() ? call : new StepInto(call, steps, position);
    }

    Expression primary(PartitaParser.PrimaryContext context) {
        if (context.query() != null) {
            return subquery(context.query(), source.position(context));
        }
        ParserRuleContext rule = (ParserRuleContext) context.getChild(0);
        return switch (rule.getRuleIndex()) {
            case PartitaParser.RULE_list -> builders.literals().list((PartitaParser.ListContext) rule);
            case PartitaParser.RULE_set -> builders.literals().set((PartitaParser.SetContext) rule);
            case PartitaParser.RULE_mapOrEscape ->
                builders.literals().mapOrEscape((PartitaParser.MapOrEscapeContext) rule);
            case PartitaParser.RULE_parenthesized -> parenthesized((PartitaParser.ParenthesizedContext) rule);
            case PartitaParser.RULE_exists -> exists((PartitaParser.ExistsContext) rule);
            default -> builders.calls().construct(rule);
        };
    }

    Expression parenthesized(PartitaParser.ParenthesizedContext context) {
        List<Expression> elements = separated(context, 1);
        return elements.size() == 1 ? elements.get(0) : new RowValue(elements, source.position(context));
    }

    private Exists exists(PartitaParser.ExistsContext context) {
        return new Exists(builders.queries().query(context.query()), source.position(context));
    }

    private ScalarSubquery subquery(PartitaParser.QueryContext context, Position position) {
        return new ScalarSubquery(builders.queries().query(context), position);
    }

    /** MySQL's {@code VALUES(column)} is another spelling of {@code EXCLUDED.column}. */
    private static Expression insertedOr(Expression.FunctionCall call) {
        if (call.name().quoted()
                || !call.name().text().equalsIgnoreCase("VALUES")
                || call.arguments().size() != 1
                || !(call.arguments().get(0) instanceof PathExpression column)) {
            return call;
        }
        return new PathExpression(
                new Identifier("EXCLUDED", false, call.name().position()),
                List.of(new Expression.NameStep(column.root(), Position.NONE)),
                call.position());
    }
}
