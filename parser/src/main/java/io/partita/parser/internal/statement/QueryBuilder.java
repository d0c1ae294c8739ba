package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.diagnosis.ExpectationNames;
import io.partita.parser.internal.diagnosis.ForeignWords;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.Words;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.NumberLiteral;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.RowValue;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.NestedForm;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.AllColumns;
import io.partita.parser.syntax.Query.CommonTable;
import io.partita.parser.syntax.Query.GroupItem;
import io.partita.parser.syntax.Query.NamedWindow;
import io.partita.parser.syntax.Query.Nested;
import io.partita.parser.syntax.Query.Output;
import io.partita.parser.syntax.Query.QueryBody;
import io.partita.parser.syntax.Query.Select;
import io.partita.parser.syntax.Query.SelectItem;
import io.partita.parser.syntax.Query.SetOperation;
import io.partita.parser.syntax.Query.SetOperator;
import io.partita.parser.syntax.Query.Values;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.SortItem;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** Queries and their clauses. */
final class QueryBuilder {
    private final Source source;
    private final Builders builders;
    private VisibleTables scope = new VisibleTables(null);

    QueryBuilder(Source source, Builders builders) {
        this.source = source;
        this.builders = builders;
    }

    VisibleTables scope() {
        return scope;
    }

    /** Builds something where the names of a scope are to be seen. */
    <T> T within(VisibleTables inner, Supplier<T> building) {
        VisibleTables before = scope;
        scope = inner;
        try {
            return building.get();
        } finally {
            scope = before;
        }
    }

    Query query(PartitaParser.QueryContext context) {
        return context.lock == null
                ? unlocked(context)
                : Query.of(new Query.Effect(builders.statements().locking(context), source.position(context)));
    }

    /** The query up to its locking clause. */
    Query unlocked(PartitaParser.QueryContext context) {
        if (context.body.start.getType() != PartitaParser.PIVOT_QUERY) {
            return clauses(context);
        }
        if (context.body.getChildCount() > 1 || context.body.queryTerm(0).getChildCount() > 1) {
            throw source.failure(
                    context.body.start, "beside UNION, INTERSECT or EXCEPT, a PIVOT stands in parentheses");
        }
        return Query.of(NestedBuilder.pivot(clauses(context)));
    }

    private Query clauses(PartitaParser.QueryContext context) {
        PartitaParser.WithContext with = context.tables;
        PartitaParser.LimitsContext bounds = context.bounds;
        return new Query(
                with == null
                        ? List.of()
                        : with.commonTable().stream().map(this::commonTable).toList(),
                with != null && with.RECURSIVE() != null,
                with == null || with.hints() == null ? body(context.body) : hinted(body(context.body), with.hints()),
                orderBy(context.order),
                bounds == null ? Optional.empty() : limit(bounds),
                bounds == null ? Optional.empty() : offset(bounds),
                bounds != null && hasTies(bounds),
                source.position(context));
    }

    /** The query with the bounds that follow its locking clause. */
    Query bounded(Query query, PartitaParser.LimitsContext bounds) {
        if (query.limit().isPresent() || query.offset().isPresent()) {
            throw source.failure(
                    source.position(bounds), "LIMIT and OFFSET stand either before the locking clause or after it");
        }
        return new Query(
                query.with(),
                query.recursive(),
                query.body(),
                query.orderBy(),
                limit(bounds),
                offset(bounds),
                hasTies(bounds),
                query.position());
    }

    private static boolean hasTies(PartitaParser.LimitsContext bounds) {
        return bounds.fetch() != null && bounds.fetch().WITH_TIES() != null;
    }

    /** Adds the hints after WITH to the first SELECT of the main query. */
    private QueryBody hinted(QueryBody body, PartitaParser.HintsContext written) {
        if (body instanceof SetOperation set) {
            return new SetOperation(
                    set.operator(), set.all(), hinted(set.left(), written), set.right(), set.position());
        } else if (body instanceof Nested nested) {
            return new Nested(nested.query().with(hinted(nested.query().body(), written)), nested.position());
        } else if (body instanceof Select select) {
            List<Hint> hints = new ArrayList<>(hintsOfQuery(written));
            hints.addAll(select.hints());
            return new Select(
                    hints,
                    select.distinct(),
                    select.distinctOn(),
                    select.items(),
                    select.value(),
                    select.from(),
                    select.where(),
                    select.groupBy(),
                    select.having(),
                    select.windows(),
                    select.qualify(),
                    select.position());
        }
        throw source.failure(written.start, "VALUES takes no hints; write them directly after a SELECT");
    }

    CommonTable commonTable(PartitaParser.CommonTableContext table) {
        return new CommonTable(
                builders.aliases().name(table.identifier()),
                builders.aliases().optionalColumns(table.columnNames()),
                table.query() == null ? builders.writes().inner(table) : query(table.query()),
                table.MATERIALIZED() == null && table.NOT_MATERIALIZED() == null
                        ? Optional.empty()
                        : Optional.of(table.MATERIALIZED() != null),
                Stream.concat(
                                Stream.ofNullable(table.search()).map(this::trace),
                                Stream.ofNullable(table.cycle()).map(this::trace))
                        .toList(),
                source.position(table));
    }

    private Query.Trace trace(PartitaParser.SearchContext search) {
        return new Query.Trace(
                Query.TraceKind.valueOf(Words.upperCase(search.IDENTIFIER().getText())),
                builders.names().names(search.keys),
                builders.names().name(search.column),
                Optional.empty(),
                List.of(),
                source.position(search));
    }

    private Query.Trace trace(PartitaParser.CycleContext cycle) {
        return new Query.Trace(
                Query.TraceKind.CYCLE,
                builders.names().names(cycle.keys),
                builders.names().name(cycle.column),
                Optional.of(builders.names().name(cycle.mark)),
                cycle.literal().stream().map(builders.literals()::literal).toList(),
                source.position(cycle));
    }

    private Optional<Expression> limit(PartitaParser.LimitsContext context) {
        if (context.limit() != null) {
            return bound(context.limit().arithmetic());
        }
        PartitaParser.FetchContext fetch = context.fetch();
        if (fetch == null) {
            return Optional.empty();
        }
        return Optional.of(
                fetch.count() == null
                        ? new NumberLiteral(BigDecimal.ONE, source.position(fetch))
                        : count(fetch.count()));
    }

    private Optional<Expression> offset(PartitaParser.LimitsContext context) {
        return Optional.ofNullable(context.offset()).flatMap(offset -> bound(offset.arithmetic()));
    }

    private Optional<Expression> bound(PartitaParser.@Nullable ArithmeticContext context) {
        Optional<Expression> rows = Optional.ofNullable(context).map(builders.expressions()::arithmetic);
        if (rows.orElse(null) instanceof NumberLiteral number
                && (number.value().signum() < 0 || number.value().scale() > 0)) {
            throw source.failure(
                    number.position(),
                    "LIMIT and OFFSET take a whole number that is not negative; LIMIT ALL gives all rows");
        }
        return rows.filter(each -> !(each instanceof Expression.NullLiteral));
    }

    private Expression count(PartitaParser.CountContext context) {
        if (context.parenthesized() != null) {
            return builders.expressions().parenthesized(context.parenthesized());
        }
        return context.start.getType() == PartitaParser.PARAMETER
                ? builders.literals().parameter(context.start)
                : builders.literals().number(context.start);
    }

    private QueryBody body(PartitaParser.QueryBodyContext context) {
        if (context.getChildCount() > NestingLevel.LONG_UNION && isLongUnion(context)) {
            return balanced(context.queryTerm());
        }
        QueryBody body = term((PartitaParser.QueryTermContext) context.getChild(0));
        for (int i = 2; i < context.getChildCount(); i++) {
            if (context.getChild(i) instanceof PartitaParser.QueryTermContext right) {
                body = combine(context, i, body, term(right));
            }
        }
        return body;
    }

    private static boolean isLongUnion(PartitaParser.QueryBodyContext context) {
        int operators = context.queryTerm().size() - 1;
        return operators > NestingLevel.LONG_UNION
                && context.UNION().size() == operators
                && context.ALL().size() == operators;
    }

    /** UNION ALL is associative, so a long chain can be a low tree. */
    private QueryBody balanced(List<PartitaParser.QueryTermContext> terms) {
        int size = terms.size();
        return size == 1
                ? term(terms.get(0))
                : new SetOperation(
                        SetOperator.UNION,
                        true,
                        balanced(terms.subList(0, size / 2)),
                        balanced(terms.subList(size / 2, size)),
                        source.position(terms.get(0).start, terms.get(size - 1).stop));
    }

    private QueryBody term(PartitaParser.QueryTermContext context) {
        QueryBody body = primary((PartitaParser.QueryPrimaryContext) context.getChild(0));
        for (int i = 2; i < context.getChildCount(); i++) {
            if (context.getChild(i) instanceof PartitaParser.QueryPrimaryContext right) {
                body = combine(context, i, body, primary(right));
            }
        }
        return body;
    }

    /** @param at where the right side stands: the operator is one or two children before it */
    private SetOperation combine(ParserRuleContext context, int at, QueryBody left, QueryBody right) {
        Token word = ((TerminalNode) context.getChild(at - 1)).getSymbol();
        boolean all = word.getType() == PartitaParser.ALL;
        if (all || word.getType() == PartitaParser.DISTINCT) {
            word = ((TerminalNode) context.getChild(at - 2)).getSymbol();
        }
        Token end = ((ParserRuleContext) context.getChild(at)).stop;
        return new SetOperation(
                SetOperator.valueOf(ExpectationNames.word(word.getType())),
                all,
                left,
                right,
                source.position(context.start, end));
    }

    private QueryBody primary(PartitaParser.QueryPrimaryContext context) {
        if (context.select() != null) {
            return select(context.select());
        }
        if (context.values() != null) {
            return new Values(rows(context.values()), source.position(context));
        }
        return new Nested(query(context.query()), source.position(context));
    }

    private List<RowValue> rows(PartitaParser.ValuesContext context) {
        return context.row().stream().map(this::row).toList();
    }

    RowValue row(PartitaParser.RowContext row) {
        return new RowValue(
                row.query() == null
                        ? builders.expressions().separated(row, 1)
                        : List.of(builders.calls().onlyQuery(row.query())),
                source.position(row));
    }

    private Select select(PartitaParser.SelectContext context) {
        return within(new VisibleTables(scope), () -> selectInScope(context));
    }

    /** FROM and GROUP BY come first: their names are seen in the other clauses. */
    private Select selectInScope(PartitaParser.SelectContext context) {
        Optional<Relation> from = context.source == null
                ? Optional.empty()
                : Optional.of(builders.relations().from(context.source));
        List<GroupItem> groups = groups(context.groups);
        return new Select(
                hintsOfQuery(context.hinted),
                context.quantifier != null && context.quantifier.getType() == PartitaParser.DISTINCT,
                context.first == null ? List.of() : builders.expressions().expressions(context.first.expressions()),
                outputs(context),
                context.name == null ? optional(context.value) : Optional.empty(),
                from,
                where(context.condition),
                groups,
                context.groupCondition == null ? Optional.empty() : optional(context.groupCondition.expression()),
                windows(context.named),
                context.kept == null ? Optional.empty() : optional(context.kept.expression()),
                source.position(context));
    }

    private List<SelectItem> outputs(PartitaParser.SelectContext context) {
        if (context.name != null) {
            return NestedBuilder.onlyItem(NestedBuilder.entry(
                    builders.expressions().expression(context.name),
                    builders.expressions().expression(context.value)));
        }
        if (context.start.getType() == PartitaParser.SELECT_NOTHING) {
            Position at = source.position(context.start);
            return List.of(new Output(new Expression.BooleanLiteral(true, at), Optional.empty(), at));
        }
        return context.output == null ? List.of() : items(context.output);
    }

    private List<GroupItem> groups(PartitaParser.@Nullable GroupByContext context) {
        if (context != null && context.ALL() != null) {
            return List.of(new Query.AllKeys(source.position(context)));
        }
        return context == null ? List.of() : builders.groups().items(context);
    }

    Optional<Expression> where(PartitaParser.@Nullable WhereContext context) {
        return context == null ? Optional.empty() : optional(context.expression());
    }

    private Optional<Expression> optional(PartitaParser.@Nullable ExpressionContext context) {
        return context == null
                ? Optional.empty()
                : Optional.of(builders.expressions().expression(context));
    }

    private List<NamedWindow> windows(PartitaParser.@Nullable WindowsContext context) {
        return context == null
                ? List.of()
                : context.namedWindow().stream().map(builders.windows()::named).toList();
    }

    List<SelectItem> items(PartitaParser.SelectItemsContext context) {
        int count = context.getChildCount();
        List<SelectItem> items = new ArrayList<>(count / 2 + 1);
        for (int i = 0; i < count; i += 2) {
            items.add(item((PartitaParser.SelectItemContext) context.getChild(i)));
        }
        return items;
    }

    private SelectItem item(PartitaParser.SelectItemContext context) {
        Position position = source.position(context);
        if (!(context.getChild(0) instanceof PartitaParser.ExpressionContext first)) {
            return new AllColumns(Optional.empty(), position);
        }
        Expression expression = builders.expressions().expression(first);
        if (context.getChildCount() == 1) {
            return new Output(expression, Optional.empty(), position);
        }
        if (context.DOT_STAR() != null) {
            return star(context, expression, position);
        }
        String word = context.bareAlias() == null ? "" : Words.upperCase(source.text(context.stop));
        if (word.equals("ISNULL") || word.equals("NOTNULL")) {
            throw source.failure(
                    context.stop,
                    word + " is not an operator. " + ForeignWords.within(word) + " As an alias, it needs AS.");
        }
        return new Output(expression, Optional.of(builders.names().name(context.stop)), position);
    }

    private SelectItem star(PartitaParser.SelectItemContext context, Expression expression, Position position) {
        boolean name = context.expression().start == context.expression().stop;
        if (name && expression instanceof PathExpression path) {
            return new AllColumns(Optional.of(path.root()), position);
        } else if (NestedBuilder.hasWildcard(expression, position)) {
            return new Output(NestedBuilder.wildcard(expression, false, position), Optional.empty(), position);
        } else if (expression instanceof PathExpression path
                ? !path.steps().isEmpty()
                : expression instanceof Expression.StepInto
                        || expression instanceof Expression.MapLiteral
                        || (expression instanceof Expression.FunctionCall call
                                && call.name().text().equals("SUBSCRIPT"))) {
            return new Output(
                    NestedForm.MEMBER_COLUMNS.call(List.of(expression), position), Optional.empty(), position);
        }
        throw source.failure(
                context.DOT_STAR().getSymbol(), "only the name of a table or the path of a map can stand before .*");
    }

    List<SortItem> orderBy(PartitaParser.@Nullable OrderByContext context) {
        return context == null
                ? List.of()
                : context.sortItem().stream()
                        .map(this::sortItem)
                        .flatMap(QueryBuilder::fields)
                        .toList();
    }

    /** A row sorts by its fields in turn. A number among them is a constant, and no position. */
    private static Stream<SortItem> fields(SortItem item) {
        return item.expression() instanceof RowValue row
                ? row.elements().stream()
                        .filter(field -> !(field instanceof Expression.NumberLiteral))
                        .flatMap(field ->
                                fields(new SortItem(field, item.direction(), Optional.empty(), field.position())))
                : Stream.of(item);
    }

    private SortItem sortItem(PartitaParser.SortItemContext context) {
        SortItem.Direction direction = SortItem.Direction.DEFAULT;
        if (context.DESC() != null) {
            direction = SortItem.Direction.DESCENDING;
        } else if (context.ASC() != null) {
            direction = SortItem.Direction.ASCENDING;
        }
        Optional<SortItem.NullOrder> nulls = Optional.empty();
        if (context.NULLS() != null) {
            nulls = Optional.of(context.FIRST() != null ? SortItem.NullOrder.FIRST : SortItem.NullOrder.LAST);
        }
        return new SortItem(
                builders.expressions().expression(context.expression()), direction, nulls, source.position(context));
    }

    /** A query without a table has no binder for its hints, and a misplaced DRY_RUN must not let the write happen. */
    private List<Hint> hintsOfQuery(PartitaParser.@Nullable HintsContext context) {
        List<Hint> hints = hints(context);
        for (Hint hint : hints) {
            if (hint.isBulk()) {
                throw source.failure(
                        hint.position(),
                        "the hint " + hint.name() + " stands directly after INSERT, UPDATE, DELETE or MERGE");
            }
        }
        return hints;
    }

    List<Hint> hints(PartitaParser.@Nullable HintsContext context) {
        if (context == null) {
            return List.of();
        }
        List<Hint> hints = new ArrayList<>();
        for (PartitaParser.HintContext hint : context.hint()) {
            List<String> arguments = new ArrayList<>();
            for (int i = 2; i < hint.getChildCount() - 1; i++) {
                Token argument = ((TerminalNode) hint.getChild(i)).getSymbol();
                arguments.add(
                        argument.getType() == PartitaParser.QUOTED_NAME
                                ? builders.names().name(argument).text()
                                : source.text(argument));
            }
            hints.add(new Hint(Words.upperCase(source.text(hint.start)), arguments, source.position(hint)));
        }
        return hints;
    }
}
