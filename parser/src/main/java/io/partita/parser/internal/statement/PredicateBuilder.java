package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.Between;
import io.partita.parser.syntax.Expression.Comparison;
import io.partita.parser.syntax.Expression.ComparisonOperator;
import io.partita.parser.syntax.Expression.DistinctFrom;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.InCollection;
import io.partita.parser.syntax.Expression.InList;
import io.partita.parser.syntax.Expression.InQuery;
import io.partita.parser.syntax.Expression.Is;
import io.partita.parser.syntax.Expression.IsState;
import io.partita.parser.syntax.Expression.IsTest;
import io.partita.parser.syntax.Expression.IsType;
import io.partita.parser.syntax.Expression.Like;
import io.partita.parser.syntax.Expression.Not;
import io.partita.parser.syntax.Expression.Quantified;
import io.partita.parser.syntax.Expression.Quantifier;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.TypeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;
import org.jspecify.annotations.Nullable;

/** What tests a value: comparisons, IS, IN, BETWEEN, LIKE. A test may be tested again: {@code begins_with(..) = FALSE}. */
final class PredicateBuilder {
    private final Source source;
    private final Builders builders;

    PredicateBuilder(Source source, Builders builders) {
        this.source = source;
        this.builders = builders;
    }

    Expression predicate(PartitaParser.PredicateContext context) {
        Expression tested = arithmetic((PartitaParser.ArithmeticContext) context.getChild(0));
        for (int i = 1; i < context.getChildCount(); i++) {
            PartitaParser.TestContext test = (PartitaParser.TestContext) context.getChild(i);
            if (i > 1
                    && builders.expressions().isPostgresql()
                    && bindsFirst(test, (PartitaParser.TestContext) context.getChild(i - 1))) {
                throw source.unsupported(
                        test.start, "write parentheses to say what this operator tests, as in a = (b IN (1, 2))");
            }
            tested = test(tested, test, source.position(context.start, test.stop));
        }
        return tested;
    }

    /** Whether PostgreSQL applies a test to the right operand of the test before it. Stored text means the whole of that test. */
    private static boolean bindsFirst(PartitaParser.TestContext test, PartitaParser.TestContext before) {
        boolean compares =
                operator(before.start) != null && before.getChild(1) instanceof PartitaParser.ArithmeticContext;
        return test.start.getType() != PartitaParser.IS
                && (before.DISTINCT() != null || (compares && operator(test.start) == null));
    }

    private Expression arithmetic(PartitaParser.ArithmeticContext context) {
        return builders.expressions().arithmetic(context);
    }

    private Expression test(Expression tested, PartitaParser.TestContext context, Position position) {
        ComparisonOperator operator = operator(context.start);
        if (operator != null) {
            return comparison(operator, tested, context, position);
        }
        if (context.start.getType() == PartitaParser.MATCHES) {
            return matches(tested, context, position);
        }
        if (context.start.getType() == PartitaParser.OVERLAPS) {
            return overlaps(tested, context, position);
        }
        if (context.start.getType() == PartitaParser.IS) {
            return is(tested, context, context.NOT() != null, position);
        }
        boolean negated = context.start.getType() == PartitaParser.NOT;
        ParseTree test = context.getChild(negated ? 1 : 0);
        if (test instanceof PartitaParser.LikeContext like && like.LPAREN() != null) {
            if (like.LIKE() == null && like.ILIKE() == null) {
                throw source.failure(like.start, "only LIKE and ILIKE take ANY or ALL");
            }
            Expression matches = quantified(
                    tested,
                    like.ILIKE() == null ? "LIKE" : "ILIKE",
                    (like.ALL() != null) != negated,
                    like.arithmetic(0),
                    position);
            return negated ? new Not(matches, position) : matches;
        } else if (test instanceof PartitaParser.InContext in) {
            return in(tested, in, negated, position);
        }
        return test instanceof PartitaParser.BetweenContext between
                ? between(tested, between, negated, position)
                : like(tested, (PartitaParser.LikeContext) test, negated, position);
    }

    /** PostgreSQL's operators are other words for REGEXP_LIKE: {@code ~}, {@code !~}, and {@code ~*} for any case. */
    private Expression matches(Expression tested, PartitaParser.TestContext context, Position position) {
        String operator = source.text(context.start);
        Position at = source.position(context.start);
        List<Expression> arguments = new ArrayList<>(List.of(tested, arithmetic(context.arithmetic())));
        if (operator.endsWith("*")) {
            arguments.add(new StringLiteral("i", at));
        }
        Expression call = new FunctionCall(
                new Identifier("REGEXP_LIKE", false, at),
                false,
                false,
                arguments,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                position);
        return operator.startsWith("!") ? new Not(call, position) : call;
    }

    private Between between(
            Expression tested, PartitaParser.BetweenContext context, boolean negated, Position position) {
        Expression low = arithmetic(context.arithmetic(0));
        boolean symmetric = context.SYMMETRIC() != null;
        return new Between(tested, low, arithmetic(context.arithmetic(1)), symmetric, negated, position);
    }

    private Expression overlaps(Expression tested, PartitaParser.TestContext context, Position position) {
        List<Expression> second = builders.expressions().separated(context.parenthesized(), 1);
        if (!(tested instanceof Expression.RowValue first) || first.elements().size() != 2 || second.size() != 2) {
            throw source.failure(context.start, "OVERLAPS compares two periods: (start, end) OVERLAPS (start, end)");
        }
        return FunctionCall.of(
                new Identifier("PERIODS_OVERLAP", false, position),
                Stream.concat(first.elements().stream(), second.stream()).toList(),
                position);
    }

    private Expression like(Expression tested, PartitaParser.LikeContext context, boolean negated, Position position) {
        Optional<Expression> escape = Optional.ofNullable(context.arithmetic(1)).map(this::arithmetic);
        if (context.SIMILAR_TO() != null) {
            Expression call = FunctionCall.of(
                    new Identifier("SIMILAR_TO", false, position),
                    Stream.concat(Stream.of(tested, arithmetic(context.arithmetic(0))), escape.stream())
                            .toList(),
                    position);
            return negated ? new Not(call, position) : call;
        }
        boolean ignoringCase = context.ILIKE() != null;
        return new Like(tested, arithmetic(context.arithmetic(0)), escape, ignoringCase, negated, position);
    }

    private Expression comparison(
            ComparisonOperator operator, Expression left, PartitaParser.TestContext context, Position position) {
        if (context.getChild(1) instanceof PartitaParser.ArithmeticContext right) {
            return new Comparison(operator, left, arithmetic(right), position);
        }
        if (context.query() == null) {
            return ofElements(operator, left, context, position);
        }
        Quantifier quantifier = context.ALL() != null ? Quantifier.ALL : Quantifier.ANY;
        return new Quantified(operator, left, quantifier, builders.queries().query(context.query()), position);
    }

    /** {@code = ANY (?)} is IN, and {@code <> ALL (?)} is NOT IN. */
    private Expression ofElements(
            ComparisonOperator operator, Expression left, PartitaParser.TestContext context, Position position) {
        boolean negated = operator == ComparisonOperator.NOT_EQUAL && context.ALL() != null;
        if (!negated && (operator != ComparisonOperator.EQUAL || context.ALL() != null)) {
            return quantified(left, operator.symbol(), context.ALL() != null, context.arithmetic(), position);
        }
        Expression elements = arithmetic(context.arithmetic());
        return elements instanceof Expression.ListLiteral list
                ? new InList(left, list.elements(), negated, position)
                : new InCollection(left, elements, negated, position);
    }

    private static @Nullable ComparisonOperator operator(Token token) {
        return switch (token.getType()) {
            case PartitaParser.EQUAL -> ComparisonOperator.EQUAL;
            case PartitaParser.NOT_EQUAL -> ComparisonOperator.NOT_EQUAL;
            case PartitaParser.LESS -> ComparisonOperator.LESS;
            case PartitaParser.LESS_OR_EQUAL -> ComparisonOperator.LESS_OR_EQUAL;
            case PartitaParser.GREATER -> ComparisonOperator.GREATER;
            case PartitaParser.GREATER_OR_EQUAL -> ComparisonOperator.GREATER_OR_EQUAL;
            default -> null;
        };
    }

    private Expression is(Expression tested, PartitaParser.TestContext context, boolean negated, Position position) {
        if (context.DISTINCT() != null) {
            return new DistinctFrom(tested, arithmetic(context.arithmetic()), negated, position);
        }
        return new Is(tested, isTest(context), negated, position);
    }

    private IsTest isTest(PartitaParser.TestContext context) {
        if (context.typeName() != null) {
            TypeName type = builders.names().type(context.typeName());
            return type.name().equals("UNKNOWN") && type.arguments().isEmpty() ? IsState.UNKNOWN : new IsType(type);
        }
        return switch (context.stop.getType()) {
            case PartitaParser.NULL -> IsState.NULL;
            case PartitaParser.MISSING -> IsState.MISSING;
            case PartitaParser.TRUE -> IsState.TRUE;
            default -> IsState.FALSE;
        };
    }

    private Expression in(Expression tested, PartitaParser.InContext context, boolean negated, Position position) {
        if (context.query() != null) {
            return new InQuery(tested, builders.queries().query(context.query()), negated, position);
        }
        if (context.PARAMETER() != null) {
            Expression list = builders.literals().parameter(context.PARAMETER().getSymbol());
            return new InCollection(tested, list, negated, position);
        }
        if (context.collection() != null) {
            return new InCollection(
                    tested,
                    builders.expressions()
                            .subscripted(
                                    builders.expressions().collection(context.collection()),
                                    context.collection().start,
                                    context.subscript()),
                    negated,
                    position);
        }
        return new InList(tested, builders.expressions().optional(context.expressions()), negated, position);
    }

    private Expression quantified(
            Expression left,
            String operator,
            boolean isOfAll,
            PartitaParser.ArithmeticContext array,
            Position position) {
        return builders.expressions()
                .call(
                        isOfAll ? "ARRAY_ALL" : "ARRAY_ANY",
                        array.start,
                        List.of(left, new StringLiteral(operator, position), arithmetic(array)),
                        position);
    }
}
