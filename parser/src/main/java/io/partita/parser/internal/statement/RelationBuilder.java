package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Relation.Derived;
import io.partita.parser.syntax.Relation.Join;
import io.partita.parser.syntax.Relation.JoinKind;
import io.partita.parser.syntax.Relation.TableReference;
import io.partita.parser.syntax.Relation.Unnested;
import java.util.List;
import java.util.Optional;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/** What stands in FROM, from left to right, as each name is seen by what follows it. */
final class RelationBuilder {
    private final Source source;
    private final TokenList tokens;
    private final Builders builders;

    RelationBuilder(Source source, TokenList tokens, Builders builders) {
        this.source = source;
        this.tokens = tokens;
        this.builders = builders;
    }

    /** The relations after FROM or USING. */
    Relation from(ParserRuleContext context) {
        Relation from = relation((PartitaParser.RelationContext) context.getChild(1));
        Token first = ((PartitaParser.RelationContext) context.getChild(1)).start;
        for (int i = 3; i < context.getChildCount(); i += 2) {
            PartitaParser.RelationContext next = (PartitaParser.RelationContext) context.getChild(i);
            Position position = source.position(first, next.stop);
            from = new Join(JoinKind.CROSS, from, relation(next), Optional.empty(), position);
        }
        return from;
    }

    private Relation relation(PartitaParser.RelationContext context) {
        JoinChain joins = chain(primary((PartitaParser.RelationPrimaryContext) context.getChild(0)), context.start);
        for (int i = 1; i < context.getChildCount(); i++) {
            ParserRuleContext next = (ParserRuleContext) context.getChild(i);
            if (next instanceof PartitaParser.JoinContext join) {
                joins.add(join, join.joinCondition());
            } else {
                Position position = source.position(context.start, next.stop);
                joins = chain(
                        next instanceof PartitaParser.PivotContext pivot
                                ? pivot(joins.relation(), pivot, position)
                                : unpivot(joins.relation(), (PartitaParser.UnpivotContext) next, position),
                        context.start);
            }
        }
        return joins.relation();
    }

    JoinChain chain(Relation first, Token start) {
        return new JoinChain(source, tokens, builders, first, start);
    }

    private Relation pivot(Relation input, PartitaParser.PivotContext context, Position position) {
        return new Relation.Pivot(
                input,
                outputs(context.aggregates),
                builders.expressions().operand(context.column),
                outputs(context.cases),
                builders.expressions().optional(context.expressions()),
                visible(context.alias),
                position);
    }

    private Relation unpivot(Relation input, PartitaParser.UnpivotContext context, Position position) {
        return new Relation.Unpivot(
                input,
                context.INCLUDE() != null,
                builders.names().name(context.value),
                builders.names().name(context.name),
                outputs(context.pivotItem()),
                visible(context.alias),
                position);
    }

    private List<Query.Output> outputs(List<PartitaParser.PivotItemContext> items) {
        return items.stream()
                .map(item -> new Query.Output(
                        builders.expressions().expression(item.expression()),
                        item.getChildCount() == 1 ? Optional.empty() : Optional.of(label(item)),
                        source.position(item)))
                .toList();
    }

    private Identifier label(PartitaParser.PivotItemContext item) {
        return item.STRING() == null
                ? builders.names().name(item.stop)
                : new Identifier(LiteralBuilder.unquote(source.text(item.stop)), true, source.position(item.stop));
    }

    /** An alias, which what follows can see. */
    private Optional<Identifier> visible(PartitaParser.@Nullable TableAliasContext context) {
        Optional<Identifier> alias = alias(context);
        alias.ifPresent(builders.queries().scope()::add);
        return alias;
    }

    /** UNNEST of a path alone is another spelling of that path. */
    private Relation function(PartitaParser.RelationPrimaryContext context) {
        Expression.FunctionCall call = builders.calls().call(context.start, context.arguments());
        if (!call.equals(Expression.FunctionCall.of(call.name(), call.arguments(), call.position()))) {
            throw source.failure(context.start, call.name().text() + " takes only arguments");
        } else if (call.name().text().equalsIgnoreCase("UNNEST")
                && context.ORDINALITY() == null
                && context.columnNames() == null
                && call.arguments().size() == 1
                && call.arguments().get(0) instanceof PathExpression path) {
            return unnested(Relation.Ranging.UNNEST, path, context);
        } else if (context.ordinal != null) {
            throw source.failure(
                    context.AT().getSymbol(),
                    "AT numbers the elements of a path; here, write WITH ORDINALITY AS t (element, number)");
        }
        return new Relation.TableFunction(
                call,
                context.ORDINALITY() != null,
                visible(context.alias),
                builders.aliases().optionalColumns(context.columnNames()),
                source.position(context));
    }

    Relation primary(PartitaParser.RelationPrimaryContext context) {
        if (context.query() != null) {
            return derived(context);
        }
        if (context.arguments() != null) {
            return context.call == null ? function(context) : oneValue(context);
        }
        if (context.changed != null) {
            return changes(context);
        }
        if (context.inner != null) {
            return nested(context);
        }
        if (context.source == null) {
            return unnested(
                    context.UNPIVOT_VALUE() == null ? Relation.Ranging.BARE : Relation.Ranging.UNPIVOT,
                    builders.expressions().operand(context.operand()),
                    context);
        }
        PathExpression path = builders.names().path(context.source);
        if (context.start.getType() == PartitaParser.UNNEST) {
            return unnested(Relation.Ranging.UNNEST, path, context);
        }
        boolean isValue = isNested(path)
                || !context.subscript().isEmpty()
                || (context.ordinal != null && builders.queries().scope().sees(path.root()));
        if (context.columnNames() != null && isValue) {
            throw source.failure(
                    context.columnNames().start,
                    "a nested list or map takes one name; with UNNEST(…), it takes a list of names");
        } else if (context.columnNames() != null) {
            return new Derived(
                    ImpliedQueries.columns(List.of(), table(path, alias(context.alias), context)),
                    alias(context.alias),
                    builders.aliases().optionalColumns(context.columnNames()),
                    source.position(context));
        }
        return isValue
                ? unnested(
                        Relation.Ranging.BARE,
                        builders.expressions().subscripted(path, context.start, context.subscript()),
                        context)
                : table(path, alias(context.alias), context);
    }

    /** A function of one value makes one row. Its column has the name of the alias, or else of the function. */
    private Relation oneValue(PartitaParser.RelationPrimaryContext context) {
        if (!context.source.pathStep().isEmpty() || context.ordinal != null) {
            throw source.failure(context.call.start, "a function in FROM has one name, and takes no AT");
        }
        Expression.FunctionCall call = builders.calls().call(context.start, context.call);
        Optional<Identifier> name = visible(context.alias).or(() -> Optional.of(call.name()));
        return new Derived(
                ImpliedQueries.value(call, name),
                name,
                builders.aliases().optionalColumns(context.columnNames()),
                !call.arguments().isEmpty(),
                source.position(context));
    }

    private Relation changes(PartitaParser.RelationPrimaryContext context) {
        Identifier table = builders.names().name(context.changed);
        Optional<Expression> since = Optional.ofNullable(context.arithmetic()).map(builders.expressions()::arithmetic);
        return new Relation.Changes(
                table, since, context.FOLLOW() != null, visible(context.alias), source.position(context));
    }

    /** A path of two names is a table and its index, unless the first one is a name that is seen here. */
    private boolean isNested(PathExpression path) {
        if (path.steps().isEmpty()) {
            return false;
        }
        boolean twoNames = path.steps().size() == 1 && path.steps().get(0) instanceof NameStep;
        return !twoNames || builders.queries().scope().sees(path.root());
    }

    private Unnested unnested(
            Relation.Ranging ranging, Expression value, PartitaParser.RelationPrimaryContext context) {
        Optional<Identifier> alias = visible(context.alias);
        Optional<Identifier> at = Optional.ofNullable(context.ordinal).map(builders.names()::name);
        at.ifPresent(builders.queries().scope()::add);
        return new Unnested(ranging, value, alias, at, source.position(context));
    }

    private TableReference table(
            PathExpression path, Optional<Identifier> alias, PartitaParser.RelationPrimaryContext context) {
        if (context.ordinal != null) {
            throw source.failure(
                    context.AT().getSymbol(),
                    "AT numbers the elements of a nested list or map, but "
                            + path.root().text() + " is a table");
        }
        Optional<Identifier> index = path.steps().isEmpty()
                ? Optional.empty()
                : Optional.of(((NameStep) path.steps().get(0)).name());
        // The name of the schema is no table, so that a second of its views is not taken for a path.
        builders.queries()
                .scope()
                .add(alias.or(() ->
                                index.filter(view -> path.root().text().matches("(?i)information_schema|pg_catalog")))
                        .orElse(path.root()));
        return new TableReference(path.root(), index, alias, source.position(context));
    }

    /** A derived table sees the queries around it, and only a lateral one its neighbours. */
    private Derived derived(PartitaParser.RelationPrimaryContext context) {
        VisibleTables outer = context.LATERAL() == null
                ? builders.queries().scope().outer()
                : builders.queries().scope();
        Query query = builders.queries()
                .within(new VisibleTables(outer), () -> builders.queries().query(context.query()));
        return new Derived(
                query,
                visible(context.alias),
                builders.aliases().optionalColumns(context.columnNames()),
                context.LATERAL() != null,
                source.position(context));
    }

    /** A join in parentheses, or in JDBC's {@code {oj ..}}. */
    private Relation nested(PartitaParser.RelationPrimaryContext context) {
        if (context.IDENTIFIER() != null
                && !source.text(context.IDENTIFIER().getSymbol()).equalsIgnoreCase("oj")) {
            throw source.failure(context.IDENTIFIER().getSymbol(), "unknown escape; expected {oj ..}");
        }
        Relation inner = relation(context.inner);
        return context.alias == null
                ? inner
                : new Derived(
                        ImpliedQueries.columns(List.of(), inner),
                        visible(context.alias),
                        builders.aliases().optionalColumns(context.columnNames()),
                        source.position(context));
    }

    Optional<Identifier> alias(PartitaParser.@Nullable TableAliasContext context) {
        return context == null
                ? Optional.empty()
                : Optional.of(builders.aliases().name(context.stop));
    }
}
