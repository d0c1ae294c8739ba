package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.Words;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.Case;
import io.partita.parser.syntax.Expression.Cast;
import io.partita.parser.syntax.Expression.CurrentTime;
import io.partita.parser.syntax.Expression.Extract;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.NumberLiteral;
import io.partita.parser.syntax.Expression.ScalarSubquery;
import io.partita.parser.syntax.Expression.TemporalKind;
import io.partita.parser.syntax.Expression.Trim;
import io.partita.parser.syntax.Expression.TrimSide;
import io.partita.parser.syntax.Expression.When;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Nested;
import io.partita.parser.syntax.SortItem;
import io.partita.parser.syntax.TypeName;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;

/** Calls of functions, and what looks like one but has a grammar of its own. */
final class CallBuilder {
    private final Source source;
    private final Builders builders;

    CallBuilder(Source source, Builders builders) {
        this.source = source;
        this.builders = builders;
    }

    FunctionCall call(Token name, PartitaParser.ArgumentsContext arguments) {
        if (arguments.query() != null
                && arguments.stop == arguments.RPAREN().getSymbol()
                && (source.text(name).equalsIgnoreCase("ARRAY")
                        || Words.upperCase(source.text(name)).startsWith("COLL_"))) {
            Expression rows =
                    new ScalarSubquery(builders.queries().query(arguments.query()), source.position(arguments));
            return FunctionCall.of(builders.names().name(name), List.of(rows), source.position(name, arguments.stop));
        }
        PartitaParser.ArgumentListContext list = arguments.argumentList();
        boolean isPlain = list == null || list.unit == null;
        return new FunctionCall(
                isPlain ? builders.names().name(name) : new Identifier("DATE_TRUNC", false, source.position(name)),
                list != null && list.DISTINCT() != null,
                list != null && list.STAR() != null,
                isPlain
                        ? NamedArguments.inOrder(source, name, list, withForm(name, arguments(arguments)))
                        : unitAndTime(name, arguments),
                order(arguments),
                Optional.ofNullable(arguments.filter())
                        .map(filter -> expression(filter.where().expression())),
                Optional.ofNullable(arguments.over()).map(builders.windows()::over),
                Stream.of(arguments.NULL_TREATMENT(), arguments.INNER_NULL_TREATMENT())
                        .anyMatch(word -> word != null && word.getText().equalsIgnoreCase("IGNORE")),
                source.position(name, arguments.stop));
    }

    /** The second argument of {@code NORMALIZE(a, NFKC)} is a word, and no column. */
    private List<Expression> withForm(Token name, List<Expression> arguments) {
        return arguments.size() == 2
                        && arguments.get(1) instanceof Expression.PathExpression form
                        && form.steps().isEmpty()
                        && source.text(name).equalsIgnoreCase("NORMALIZE")
                ? List.of(
                        arguments.get(0),
                        new Expression.StringLiteral(form.root().text(), form.position()))
                : arguments;
    }

    /** {@code FLOOR(t TO MONTH)} is another spelling of {@code DATE_TRUNC('MONTH', t)}. */
    private List<Expression> unitAndTime(Token name, PartitaParser.ArgumentsContext context) {
        List<Expression> times = arguments(context);
        String function = Words.upperCase(source.text(name));
        if (function.equals("CEIL") || function.equals("CEILING")) {
            throw source.failure(
                    name,
                    function + "(time TO unit) is not supported; add an interval to FLOOR(time TO unit) to round up");
        } else if (times.size() != 1 || !function.equals("FLOOR")) {
            throw source.failure(name, "only FLOOR(time TO unit) takes a unit after TO");
        }
        Identifier unit = builders.names().name(context.argumentList().unit);
        return List.of(new Expression.StringLiteral(unit.text(), unit.position()), times.get(0));
    }

    private List<Expression> arguments(PartitaParser.ArgumentsContext context) {
        if (context.query() != null) {
            return List.of(subquery(context.query(), true));
        }
        return context.argumentList().expression().stream()
                .map(this::expression)
                .toList();
    }

    /** The query of {@code f((SELECT 1))}: the outer parenthesis is the call's, the inner one the subquery's. */
    ScalarSubquery onlyQuery(PartitaParser.QueryContext context) {
        return subquery(context, false);
    }

    /** In {@code f((SELECT 1) ORDER BY n)}, the grammar gives the query an order that is the call's. */
    private ScalarSubquery subquery(PartitaParser.QueryContext context, boolean mayHaveOrder) {
        Query query = builders.queries().query(context);
        boolean wrapped = query.with().isEmpty()
                && (mayHaveOrder || query.orderBy().isEmpty())
                && query.limit().isEmpty()
                && query.offset().isEmpty();
        if (wrapped && query.body() instanceof Nested nested) {
            return new ScalarSubquery(nested.query(), nested.position());
        }
        throw source.failure(context.start, "a subquery among values stands in parentheses of its own: ((SELECT ..))");
    }

    /** ORDER BY among the arguments, {@code LISTAGG(x ORDER BY y)}, is another spelling of WITHIN GROUP. */
    private List<SortItem> order(PartitaParser.ArgumentsContext context) {
        PartitaParser.OrderByContext among = context.query() == null
                ? context.argumentList().orderBy()
                : context.query().orderBy();
        if (context.withinGroup() != null && among != null) {
            throw source.failure(context.withinGroup().start, "the order stands among the arguments already");
        }
        return builders.queries()
                .orderBy(
                        context.withinGroup() == null
                                ? among
                                : context.withinGroup().orderBy());
    }

    private Expression expression(PartitaParser.ExpressionContext context) {
        return builders.expressions().expression(context);
    }

    /** What begins with a word that the grammar knows. */
    Expression construct(ParserRuleContext context) {
        return switch (context.getRuleIndex()) {
            case PartitaParser.RULE_case -> caseOf((PartitaParser.CaseContext) context);
            case PartitaParser.RULE_cast -> cast((PartitaParser.CastContext) context);
            case PartitaParser.RULE_extract -> extract((PartitaParser.ExtractContext) context);
            case PartitaParser.RULE_trim -> trim((PartitaParser.TrimContext) context);
            case PartitaParser.RULE_substring -> substring((PartitaParser.SubstringContext) context);
            case PartitaParser.RULE_position -> position((PartitaParser.PositionContext) context);
            case PartitaParser.RULE_overlay ->
                plainCall(context, builders.expressions().separated(context, 2));
            case PartitaParser.RULE_jsonObject -> jsonObject((PartitaParser.JsonObjectContext) context);
            case PartitaParser.RULE_nextValue -> nextValue((PartitaParser.NextValueContext) context);
            case PartitaParser.RULE_currentTime -> currentTime((PartitaParser.CurrentTimeContext) context);
            default ->
                throw new IllegalStateException("no expression: " + PartitaParser.ruleNames[context.getRuleIndex()]);
        };
    }

    private Case caseOf(PartitaParser.CaseContext context) {
        List<When> branches = new ArrayList<>();
        for (PartitaParser.WhenContext branch : context.when()) {
            branches.add(new When(
                    expression(branch.expression(0)), expression(branch.expression(1)), source.position(branch)));
        }
        boolean otherwise = context.ELSE() != null;
        List<Expression> around = builders.expressions().separated(context, 1);
        boolean operand = around.size() > (otherwise ? 1 : 0);
        return new Case(
                operand ? Optional.of(around.get(0)) : Optional.empty(),
                branches,
                otherwise ? Optional.of(around.get(around.size() - 1)) : Optional.empty(),
                source.position(context));
    }

    private Cast cast(PartitaParser.CastContext context) {
        return new Cast(
                expression(context.expression()),
                builders.names().type(context.typeName()),
                context.start.getType() == PartitaParser.TRY_CAST,
                source.position(context));
    }

    private Extract extract(PartitaParser.ExtractContext context) {
        String part = context.STRING() == null
                ? builders.names().name(context.identifier()).text()
                : LiteralBuilder.unquote(source.text(context.STRING().getSymbol()));
        return new Extract(part.toUpperCase(Locale.ROOT), expression(context.expression()), source.position(context));
    }

    private Trim trim(PartitaParser.TrimContext context) {
        if (context.query() != null) {
            return new Trim(TrimSide.BOTH, Optional.empty(), onlyQuery(context.query()), source.position(context));
        }
        TrimSide side = TrimSide.BOTH;
        if (context.LEADING() != null) {
            side = TrimSide.LEADING;
        } else if (context.TRAILING() != null) {
            side = TrimSide.TRAILING;
        }
        List<Expression> operands = builders.expressions().separated(context, 2);
        if (context.COMMA() != null) {
            return new Trim(side, Optional.of(operands.get(1)), operands.get(0), source.position(context));
        }
        Optional<Expression> characters = operands.size() == 2 ? Optional.of(operands.get(0)) : Optional.empty();
        return new Trim(side, characters, operands.get(operands.size() - 1), source.position(context));
    }

    /** Text, start and length, in whatever order they are written: {@code SUBSTRING(x FOR 2)} begins at 1. */
    private FunctionCall substring(PartitaParser.SubstringContext context) {
        List<Expression> arguments = new ArrayList<>(builders.expressions().separated(context, 2));
        if (context.FOR() != null && (context.FROM() == null || isBefore(context.FOR(), context.FROM()))) {
            Expression start = arguments.size() > 2
                    ? arguments.remove(2)
                    : new NumberLiteral(
                            BigDecimal.ONE, source.position(context.FOR().getSymbol()));
            arguments.add(1, start);
        }
        return plainCall(context, arguments);
    }

    private static boolean isBefore(TerminalNode word, TerminalNode other) {
        return word.getSymbol().getTokenIndex() < other.getSymbol().getTokenIndex();
    }

    private FunctionCall position(PartitaParser.PositionContext context) {
        return plainCall(
                context,
                List.of(builders.expressions().arithmetic(context.arithmetic()), expression(context.expression())));
    }

    private FunctionCall jsonObject(PartitaParser.JsonObjectContext context) {
        List<Expression> arguments = new ArrayList<>();
        for (PartitaParser.JsonEntryContext entry : context.jsonEntry()) {
            arguments.addAll(builders.expressions().separated(entry, 0));
        }
        return plainCall(context, arguments);
    }

    private FunctionCall plainCall(ParserRuleContext context, List<Expression> arguments) {
        Identifier name = new Identifier(source.text(context.start), false, source.position(context.start));
        return FunctionCall.of(name, arguments, source.position(context));
    }

    /** {@code NEXT VALUE FOR s} is another spelling of {@code NEXTVAL('s')}. */
    private FunctionCall nextValue(PartitaParser.NextValueContext context) {
        Identifier sequence = builders.names().name(context.identifier());
        return new FunctionCall(
                new Identifier("NEXTVAL", false, source.position(context.start)),
                false,
                false,
                List.of(new Expression.StringLiteral(sequence.text(), sequence.position())),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                source.position(context));
    }

    private Expression currentTime(PartitaParser.CurrentTimeContext context) {
        TemporalKind kind = switch (context.start.getType()) {
            case PartitaParser.CURRENT_DATE -> TemporalKind.DATE;
            case PartitaParser.CURRENT_TIME, PartitaParser.LOCALTIME -> TemporalKind.TIME;
            default -> TemporalKind.TIMESTAMP;
        };
        Optional<Integer> precision =
                Optional.ofNullable(context.INTEGER()).map(digits -> precision(digits.getSymbol()));
        CurrentTime now = new CurrentTime(kind, precision, source.position(context));
        return context.start.getType() == PartitaParser.LOCALTIMESTAMP
                        && builders.expressions().isPostgresql()
                ? new Expression.Cast(now, new TypeName("TIMESTAMP", List.of(), now.position()), false, now.position())
                : now;
    }

    private int precision(Token digits) {
        String text = source.text(digits);
        if (text.length() != 1) {
            throw source.failure(digits, "a time has 0 to 9 digits behind its seconds, not " + text);
        }
        return Integer.parseInt(text);
    }
}
