package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.NumberLiteral;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.AllColumns;
import io.partita.parser.syntax.Query.Output;
import io.partita.parser.syntax.Query.Select;
import io.partita.parser.syntax.Query.SelectItem;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.OpenStar;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.ScalarTypes;
import io.partita.planner.binder.expression.TimeComparison;
import io.partita.planner.binder.query.GroupBinder.Allowed;
import io.partita.planner.binder.query.SelectListBinder.Item;
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.catalog.names.OtherAttributes;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.ColumnDescription;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One SELECT over any number of tables, with the ORDER BY and LIMIT behind it. */
final class BlockBinder {
    private final Binding binding;
    private final Select select;
    private final RelationScope scope;
    private final ExpressionBinder expressions;
    private final ExpressionBinder conditions;
    private final GroupBinder groups;
    private final FromBinder from;
    private final RelationBinder relations;
    private final ScalarTypes types;
    private final Set<FromSource> starred = new LinkedHashSet<>();
    private final Map<Scalar, Expression> groupedItems = new HashMap<>();

    BlockBinder(Binding binding, RelationBinder relations, Select select, @Nullable RelationScope outer) {
        this.binding = binding;
        this.select = select;
        // A SELECT that the statement has begins before its FROM. Those that stand for the ON of MERGE and LATERAL do
        // not.
        boolean isImplied = select.from()
                .filter(tables ->
                        tables.position().offset() <= select.position().offset())
                .isPresent();
        this.scope = new RelationScope(binding, outer, isImplied);
        this.expressions = new ExpressionBinder(binding.fixed(), scope);
        this.conditions = new ExpressionBinder(binding, scope);
        this.groups = new GroupBinder(scope, expressions, select.windows());
        this.from = new FromBinder(binding, relations, scope, outer, conditions, relations.hintsOf(select));
        this.types = new ScalarTypes(scope);
        this.relations = relations;
        scope.use(groups, new SubqueryBinder(relations, scope, expressions));
    }

    /** @param isOpen whether a star keeps the attributes that it has no columns for */
    BoundRelation.Query bind(Query query, boolean isOpen) {
        groups.allow(Allowed.NOTHING, "ON");
        Supplier<BoundRelation> relation = from.bind(select);
        groups.allow(Allowed.NOTHING, "WHERE");
        Scalar where = select.where().map(conditions::condition).orElse(null);
        groups.allow(Allowed.NOTHING, "GROUP BY");
        if (!select.groupBy().isEmpty() && select.groupBy().get(0) instanceof Query.AllKeys) {
            groupByItems();
        } else {
            new GroupingSetsBinder(groups, this::key)
                    .bind(new GroupNames(scope, expressions).declare(select.groupBy()));
        }
        groups.allow(Allowed.AGGREGATES_AND_WINDOWS, "SELECT");
        List<Item> items = items();
        groups.allow(Allowed.AGGREGATES, "HAVING");
        Scalar having = select.having().map(expressions::condition).orElse(null);
        groups.allow(Allowed.AGGREGATES_AND_WINDOWS, "ORDER BY");
        List<ColumnDescription> columns = items.stream().map(this::column).toList();
        OrderBinder ofOutputs = new OrderBinder(binding.fixed(), scope, scope::knows, items, columns);
        List<SortTerm> order = ofOutputs.bind(query.orderBy());
        List<Scalar> firstOf = ofOutputs.values(select.distinctOn());
        Scalar qualify = select.qualify().map(ofOutputs::condition).orElse(null);
        scope.rowMaker().ifPresent(call -> checkExpansion(call, order, firstOf));
        relations.note(scope.lookup().correlation());
        List<Scalar> outputs = new ArrayList<>(items.stream().map(Item::scalar).toList());
        starred.removeIf(source -> !isOpen
                || source.star() == null
                || (groups.isGrouped() && !groups.isDetermined(otherAttributes(source))));
        OpenStar star = OpenStar.of(starred.stream().map(FromSource::star));
        if (star != null) {
            outputs.add(otherAttributes());
        }
        return new BoundRelation.Query(
                block(query, relation, where, having, new PickedRows(outputs, order, firstOf, qualify)), columns, star);
    }

    /** Outer joins and grouping sets give NULL also for a column that has none in its table. */
    private ColumnDescription column(Item item) {
        return groups.hasSets() || !scope.fields().isInEveryRow(item.scalar())
                ? item.column().required(false)
                : item.column();
    }

    /** A function among the items makes its rows first. In SQL it does so last, unless the rows are grouped or sorted by it. */
    private void checkExpansion(Expression.FunctionCall call, List<SortTerm> order, List<Scalar> firstOf) {
        Scalar element = scope.aggregate(call);
        boolean picksFirst = !firstOf.isEmpty()
                && Stream.concat(firstOf.stream(), order.stream().map(SortTerm::value))
                        .noneMatch(key -> key.has(element::equals));
        if (!groups.isGrouped() && (picksFirst || !groups.windows().isEmpty())) {
            throw BindingRefusals.invalid(
                    call.name().text() + " cannot stand beside " + (picksFirst ? "DISTINCT ON" : GroupBinder.WINDOW)
                            + "; write it in FROM to make its rows first, or in a query around this one to make them last",
                    call.position());
        }
    }

    private Scalar.Column otherAttributes(FromSource source) {
        return scope.fields().field(source, source.otherAttributes(), new Expression.NullLiteral(select.position()));
    }

    private Scalar otherAttributes() {
        List<Scalar> maps = starred.stream().<Scalar>map(this::otherAttributes).toList();
        return maps.size() == 1 ? maps.get(0) : new Scalar.Call(new OtherAttributes(Set.of()), maps);
    }

    private BoundRelation block(
            Query query,
            Supplier<BoundRelation> relation,
            @Nullable Scalar where,
            @Nullable Scalar having,
            PickedRows ofRows) {
        List<BoundRelation.WindowGroup> windows = groups.windows();
        List<Scalar> selected = groups.ofGroup(ofRows.outputs());
        TimeComparison times = expressions.comparison();
        List<Scalar> outputs = select.distinct() ? times.formed(selected) : selected;
        List<SortTerm> terms = times.terms(groups.termsOfGroup(ofRows.order()), select.distinct());
        if (select.distinct()) {
            OrderBinder.checkOfDistinct(terms, outputs, query);
        }
        // Equal values may have different texts, so DISTINCT picks one row of them, as DISTINCT ON does.
        boolean picksDistinct = select.distinct() && selected.stream().anyMatch(expressions::equalsByKey);
        PickedRows picked = new PickedRows(
                picksDistinct ? selected : outputs,
                terms,
                expressions.groupKeys(picksDistinct ? selected : groups.ofGroup(ofRows.firstOf())),
                ofRows.qualify() == null ? null : groups.ofGroup(ofRows.qualify()));
        // Last, because the other clauses may add keys.
        BoundRelation.Grouping grouping = groups.grouping(having == null ? null : groups.ofGroup(having));
        BoundRelation.Bounds bounds = new RowCountBinder(relations).bounds(query);
        BoundRelation input = relation.get();
        if (picked.firstOf().isEmpty() && picked.qualify() == null && !query.withTies()) {
            return new BoundRelation.Block(
                    input,
                    scope.fields().meanings(),
                    where,
                    grouping,
                    windows,
                    outputs,
                    select.distinct(),
                    terms,
                    bounds);
        }
        return picked.of(
                new BoundRelation.Block(
                        input,
                        scope.fields().meanings(),
                        where,
                        grouping,
                        windows,
                        picked.columns(),
                        false,
                        List.of(),
                        BoundRelation.Bounds.NONE),
                select.distinct(),
                query,
                bounds);
    }

    // ---- items ----

    private List<Item> items() {
        if (select.value().isPresent()) {
            Expression value = select.value().get();
            return List.of(item(new Output(value, Optional.empty(), value.position())));
        }
        List<Item> items = new ArrayList<>();
        for (SelectItem item : select.items()) {
            items.addAll(columns(item));
        }
        return items;
    }

    private List<Item> columns(SelectItem item) {
        return new MemberColumns(scope, expressions)
                .of(item)
                .orElseGet(() -> item instanceof AllColumns star ? star(star) : List.of(item((Output) item)));
    }

    private List<Item> star(AllColumns star) {
        List<Expression> names = star.qualifier().isEmpty() ? GroupNames.ofStar(select.groupBy()) : List.of();
        if (!names.isEmpty()) {
            return names.stream()
                    .map(name -> item(new Output(name, Optional.empty(), name.position())))
                    .toList();
        }

        List<FromSource> sources =
                star.qualifier().map(name -> List.of(scope.source(name))).orElse(scope.sources());
        if (sources.isEmpty()) {
            throw BindingRefusals.invalid("* needs a table: add FROM", star.position());
        }
        List<Item> items = new ArrayList<>();
        List<Scalar> merged = new ArrayList<>();
        Map<Scalar, Integer> places = new HashMap<>();
        starred.addAll(sources);
        for (FromSource source : sources) {
            if (star.qualifier().isEmpty()) {
                scope.common().leading(source).forEach(shared -> places.putIfAbsent(shared, places.size()));
            }
            for (int column : source.all()) {
                ColumnDescription description = source.describe(column);
                Scalar shared = star.qualifier().isEmpty() ? scope.common().merged(source, description.label()) : null;
                if (shared != null && merged.contains(shared)) {
                    continue;
                } else if (shared != null) {
                    merged.add(shared);
                }
                Expression written = new PathExpression(
                        new Identifier(description.label(), true, star.position()), List.of(), star.position());
                Scalar field = shared == null ? scope.fields().field(source, column, written) : shared;
                places.putIfAbsent(field, places.size());
                items.add(new Item(
                        field,
                        field instanceof Scalar.Call
                                ? expressions.types().describe(description.label(), field)
                                : description,
                        Optional.empty()));
            }
        }
        items.sort(Comparator.comparing(item -> places.get(item.scalar())));
        return items;
    }

    private Item item(Output output) {
        Scalar scalar = expressions.bind(output.expression());
        Optional<Identifier> alias = expressions.alias(output);
        String label = alias.map(Identifier::text).orElseGet(() -> label(output.expression(), scalar));
        ColumnDescription described = scope.origin(scalar)
                .map(column -> column.as(label))
                .orElseGet(() -> SelectListBinder.withPath(
                        types.describe(label, scalar), output.expression(), scalar, expressions));
        return new Item(
                scalar,
                SelectListBinder.withMemberType(
                        described, output.expression(), DocumentPlace.of(scalar, scope), binding),
                alias);
    }

    private String label(Expression expression, Scalar scalar) {
        if (expression instanceof PathExpression path
                && !scope.lookup().isNameOfGroup(path.root())
                && scalar instanceof Scalar.Column column) {
            String known = scope.fields().describe(column).label();
            if (!known.isEmpty()) {
                return known;
            }
        }
        return expressions.orArray(expression) instanceof PathExpression path
                ? ColumnLabels.of(path)
                : expressions.text(expression);
    }

    // ---- GROUP BY ----

    private void groupByItems() {
        for (SelectItem item : select.items()) {
            if (item instanceof AllColumns || MemberColumns.isStar(item)) {
                columns(item).forEach(column -> groups.addKey(column.scalar()));
            } else if (item instanceof Output output
                    && !Operands.anyMatch(output.expression(), SingleTableQuery::combinesRows)) {
                Optional.of(expressions.bind(output.expression()))
                        .filter(key -> !key.isConstant())
                        .ifPresent(groups::addKey);
            }
        }
    }

    /** A number, the alias of an item, or an expression; a column goes before an alias. */
    private Scalar key(Expression key) {
        if (key instanceof NumberLiteral number) {
            return keyOfItem(output(OrderBinder.ordinal(number, select.items().size(), "GROUP BY"), key), key);
        }
        if (key instanceof PathExpression path && path.steps().isEmpty()) {
            boolean isColumn = scope.sources().stream()
                    .anyMatch(source -> source.known(path.root()).isPresent());
            Optional<Output> aliased = isColumn ? Optional.empty() : aliased(path.root());
            if (aliased.isPresent()) {
                return keyOfItem(aliased.get().expression(), key);
            }
        }
        return expressions.bind(key);
    }

    /** Equal items are one key, so a grouping set cannot leave out just one of them. */
    private Scalar keyOfItem(Expression item, Expression at) {
        Scalar key = expressions.bind(item);
        if (!groupedItems.computeIfAbsent(key, first -> item).equals(item)
                && !select.groupBy().stream().allMatch(Query.GroupKeys.class::isInstance)) {
            throw BindingRefusals.invalid(
                    "grouping sets cannot tell two items with the same expression apart; select the two in a derived table, and group its columns",
                    at.position());
        }
        return key;
    }

    private Expression output(int index, Expression at) {
        if (select.items().get(index) instanceof Output output) {
            return output.expression();
        }
        throw BindingRefusals.invalid("GROUP BY a number needs named columns in place of *", at.position());
    }

    private Optional<Output> aliased(Identifier name) {
        return select.items().stream()
                .filter(Output.class::isInstance)
                .map(Output.class::cast)
                .filter(output -> output.alias()
                        .filter(alias -> FromSource.matches(alias, name))
                        .isPresent())
                .findFirst();
    }
}
