package io.partita.planner.binder.query;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Relation.Derived;
import io.partita.parser.syntax.Relation.Join;
import io.partita.parser.syntax.Relation.TableFunction;
import io.partita.parser.syntax.Relation.Unnested;
import io.partita.planner.binder.bound.BoundField;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.CommonType;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.ScalarTypes;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.function.GeneratedSeries;
import io.partita.planner.values.function.RowFunction;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What makes rows for each row before it: the elements of a path, UNNEST, GENERATE_SERIES and lateral subqueries. */
final class LateralBinder {
    private static final Scalar ONE = new Scalar.Constant(AttributeValue.of(1));

    private final Binding binding;
    private final RelationBinder relations;
    private final RelationScope scope;
    private final ExpressionBinder expressions;

    /** A collection, and the columns that each element makes. A column without a label is called as the function is. */
    record ElementSource(Scalar collection, List<ColumnDescription> columns) {
        ElementSource(Scalar collection, SqlType type) {
            this(collection, List.of(column("", type)));
        }
    }

    /**
     * A function in FROM, with its arguments bound.
     *
     * @param seesLeft whether they name a table before it, perhaps within a subquery
     */
    record BoundCall(TableFunction written, ElementSource source, boolean seesLeft) {}

    LateralBinder(Binding binding, RelationBinder relations, RelationScope scope) {
        this.binding = binding;
        this.relations = relations;
        this.scope = scope;
        this.expressions = new ExpressionBinder(binding.fixed(), scope);
    }

    /** Whether the right side of a join may name the tables before it, as far as its text shows. */
    static boolean maySeeLeft(Relation right) {
        return (right instanceof Unnested unnested && hasNames(unnested.source()))
                || (right instanceof Derived derived && derived.lateral())
                || (right instanceof TableFunction function
                        && (hasNames(function.call()) || Operands.hasSubquery(function.call())));
    }

    private static boolean hasNames(Expression expression) {
        return Operands.anyMatch(
                expression,
                each -> each instanceof Expression.PathExpression || each instanceof Expression.ScalarSubquery);
    }

    /** Whether a part of some joins may name a table before them, and their rows allow that. */
    static boolean hasLateral(Relation relation) {
        return relation instanceof Join join
                ? keepsOnlyLeft(join) && (maySeeLeft(join.right()) || hasLateral(join.left()))
                : maySeeLeft(relation);
    }

    private static boolean keepsOnlyLeft(Join join) {
        return join.kind() != Relation.JoinKind.RIGHT && join.kind() != Relation.JoinKind.FULL;
    }

    /** The parser takes the list of {@code UNNEST(ARRAY[1])} for a path, and a variable for a table. Returns any other relation unchanged. */
    Relation orFunction(Relation relation) {
        if (relation instanceof Unnested unnested
                && unnested.at().isEmpty()
                && unnested.source() instanceof Expression.PathExpression
                && expressions.orArray(unnested.source()) instanceof Expression.ListLiteral list) {
            return asFunction(unnested, list);
        }
        return new RangeBinder(scope, expressions).orVariable(relation, relations.commonTables());
    }

    private static TableFunction asFunction(Unnested unnested, Expression collection) {
        Position position = unnested.position();
        return new TableFunction(
                FunctionCall.of(new Identifier("UNNEST", false, position), List.of(collection), position),
                false,
                unnested.alias(),
                List.of(),
                position);
    }

    /** Whether the text shows that a function is bound as a lateral subquery. Binding it before that would double the work at each level of nesting. */
    static boolean becomesSubquery(Join join, TableFunction function) {
        return keepsOnlyLeft(join)
                && on(join).isPresent()
                && Operands.anyMatch(function.call(), Expression.PathExpression.class::isInstance);
    }

    /** The condition after ON, unless it is TRUE. */
    private static Optional<Expression> on(Join join) {
        return join.condition()
                .filter(Relation.On.class::isInstance)
                .map(condition -> ((Relation.On) condition).condition())
                .filter(condition -> !(condition instanceof Expression.BooleanLiteral literal && literal.value()));
    }

    /** @param call the right side, if that is a function and has been bound */
    Supplier<BoundRelation> join(Join join, @Nullable BoundCall call, Supplier<BoundRelation> left) {
        if (!keepsOnlyLeft(join)) {
            throw BindingRefusals.invalid(
                    join.right() instanceof Unnested
                            ? "the elements of a list or map belong to the row that holds them, so there is no RIGHT or FULL JOIN"
                                    + " of them; write FROM t, t.list AS x, or FROM t LEFT JOIN t.list AS x ON TRUE"
                            : "these rows belong to a row before them, so there is no RIGHT or FULL JOIN of them; write LEFT JOIN",
                    join.position());
        } else if (join.condition()
                .filter(condition -> !(condition instanceof Relation.On))
                .isPresent()) {
            throw BindingRefusals.invalid(
                    "a lateral join takes neither USING nor NATURAL; write ON and a condition", join.position());
        }
        boolean isOuter = join.kind() == Relation.JoinKind.LEFT;
        Optional<Expression> on = on(join);
        if (join.right() instanceof Unnested unnested) {
            if (on.isEmpty()) {
                return path(unnested, left, isOuter);
            } else if (unnested.ranging() != Relation.Ranging.UNNEST
                    || unnested.at().isPresent()) {
                throw BindingRefusals.notYet(
                        "conditions other than ON TRUE for the elements of a list or map, unless these are written as UNNEST(…) without AT, are",
                        join.position());
            }
            TableFunction function = asFunction(unnested, unnested.source());
            return subquery(name(function), function, on, left, isOuter);
        } else if (join.right() instanceof TableFunction function) {
            return call != null && on.isEmpty()
                    ? function(call, left, isOuter)
                    : subquery(name(function), function, on, left, isOuter);
        }
        Derived derived = (Derived) join.right();
        return subquery(derived.alias().orElse(unnamed(derived.position())), derived, on, left, isOuter);
    }

    private static Query where(Relation relation, Optional<Expression> condition) {
        return Query.of(Query.Select.of(
                List.of(new Query.AllColumns(Optional.empty(), relation.position())), relation, condition));
    }

    private static Identifier unnamed(Position position) {
        return new Identifier("", true, position);
    }

    private Supplier<BoundRelation> subquery(
            Identifier name, Relation source, Optional<Expression> on, Supplier<BoundRelation> left, boolean isOuter) {
        Query query = where(source, on);
        BoundRelation.Query bound = relations.open(query, scope);
        Scalar rows = scope.fields()
                .field(
                        new BoundField.Rows(bound.relation()),
                        SqlType.LIST,
                        new Expression.NullLiteral(query.position()));
        List<Scalar> columns = IntStream.range(0, bound.relation().width())
                .mapToObj(i -> ScalarFunctions.STEP.of(
                        BoundRelation.Unnested.ELEMENT, new Scalar.Constant(AttributeValue.of(String.valueOf(i)))))
                .map(column -> isOuter ? nullWithoutRow(column) : column)
                .collect(Collectors.toCollection(ArrayList::new));
        List<ColumnDescription> named = new ArrayList<>(bound.columns());
        if (source instanceof TableFunction function) {
            addAlias(function, named, columns);
        }
        FromSource.OfColumns made = new FromSource.OfColumns(
                name, named, IntStream.range(0, bound.columns().size()).boxed().toList(), bound.star());
        scope.add(made);
        return () -> new BoundRelation.Unnested(
                left.get(), rows, isOuter, made.outputs(columns, nullWithoutRow(FromSource.PRESENT)));
    }

    private static Scalar nullWithoutRow(Scalar column) {
        return ScalarFunctions.CASE.of(
                ScalarFunctions.IS_NULL.of(BoundRelation.Unnested.ELEMENT),
                new Scalar.Constant(AttributeValue.nullValue()),
                column);
    }

    Supplier<BoundRelation> path(Unnested unnested, Supplier<BoundRelation> left, boolean isOuter) {
        return new RangeBinder(scope, expressions).bind(unnested, left, isOuter);
    }

    private static ColumnDescription column(String label, SqlType type) {
        return new ColumnDescription(label, type, null, null);
    }

    private static Identifier name(TableFunction function) {
        return function.alias()
                .orElse(new Identifier(
                        function.call().name().text().toLowerCase(Locale.ROOT), false, function.position()));
    }

    BoundCall bind(TableFunction function) {
        Set<NameLookup.Owner> owners = EnumSet.noneOf(NameLookup.Owner.class);
        ElementSource source = scope.lookup().owners(owners, () -> elements(function.call()));
        return new BoundCall(function, source, owners.contains(NameLookup.Owner.THIS));
    }

    Supplier<BoundRelation> function(BoundCall call, Supplier<BoundRelation> left, boolean isOuter) {
        TableFunction function = call.written();
        ElementSource source = call.source();
        String name = name(function).text();
        List<ColumnDescription> columns = new ArrayList<>();
        List<Scalar> outputs = new ArrayList<>();
        for (ColumnDescription column : source.columns()) {
            outputs.add(typed(
                    source,
                    columns.size(),
                    element(columns.size(), source.columns().size())));
            columns.add(column.label().isEmpty() ? column.as(name) : column);
        }
        if (function.ordinality()) {
            columns.add(column("ordinality", SqlType.BIGINT));
            outputs.add(ScalarFunctions.PLUS.of(BoundRelation.Unnested.PLACE, ONE));
        }
        List<ColumnDescription> named = new ArrayList<>(BoundRelation.renamed(columns, function.columns(), binding));
        addAlias(function, named, outputs);
        FromSource.OfColumns made = new FromSource.OfColumns(
                name(function),
                named,
                IntStream.range(0, columns.size()).boxed().toList(),
                null);
        scope.add(made);
        return () -> new BoundRelation.Unnested(
                left.get(), source.collection(), isOuter, made.outputs(outputs, BoundRelation.Unnested.PLACE));
    }

    /** The alias of a function is a second name of its only column. */
    private static void addAlias(TableFunction function, List<ColumnDescription> columns, List<Scalar> outputs) {
        String name = name(function).text();
        if (columns.size() == 1
                && function.columns().isEmpty()
                && !columns.get(0).label().equalsIgnoreCase(name)) {
            columns.add(columns.get(0).as(name));
            outputs.add(outputs.get(0));
        }
    }

    /** One of the values of a made row. */
    private static Scalar element(int place, int width) {
        return width == 1
                ? BoundRelation.Unnested.ELEMENT
                : nullWithoutRow(ScalarFunctions.STEP.of(
                        BoundRelation.Unnested.ELEMENT, new Scalar.Constant(AttributeValue.of(place))));
    }

    private Scalar typed(ElementSource source, int place, Scalar value) {
        if (source.collection() instanceof Scalar.Call call
                && call.function().symbol().equals("GENERATE_SUBSCRIPTS")) {
            return expressions.ofCatalog().subscript(call, value);
        }
        return source.columns().get(place).type() == SqlType.JSON
                ? expressions.documents().result(value)
                : value;
    }

    /** A function that makes rows among the items of a SELECT stands for a hidden last table of its FROM. Several advance together. */
    Supplier<BoundRelation> ofItems(List<Query.SelectItem> items, Supplier<BoundRelation> from) {
        List<FunctionCall> calls = new ArrayList<>();
        items.stream()
                .filter(Query.Output.class::isInstance)
                .forEach(item -> collect(((Query.Output) item).expression(), calls));
        if (calls.isEmpty()) {
            return from;
        }
        List<ElementSource> sources = calls.stream().map(this::ofOneColumn).toList();
        List<Scalar> outputs = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            ElementSource source = sources.get(i);
            FromSource hidden = new FromSource.OfColumns(
                    unnamed(calls.get(i).position()),
                    List.of(source.columns().get(0).as("")),
                    List.of(),
                    null);
            scope.add(hidden);
            scope.makesRows(calls.get(i), hidden);
            outputs.add(typed(source, 0, element(i, calls.size())));
        }
        List<Scalar> lists = sources.stream().map(ElementSource::collection).toList();
        Scalar rows = lists.size() == 1 ? lists.get(0) : new Scalar.Call(RowFunction.ZIP, lists);
        return () -> new BoundRelation.Unnested(from.get(), rows, false, outputs);
    }

    private ElementSource ofOneColumn(FunctionCall call) {
        ElementSource source = elements(call);
        if (source.columns().size() > 1) {
            throw BindingRefusals.invalid("this function makes several columns; write it in FROM", call.position());
        }
        return source;
    }

    private static void collect(Expression expression, List<FunctionCall> calls) {
        if (expression instanceof FunctionCall call
                && GeneratedSeries.makesRows(call.name().text())) {
            calls.add(call);
        }
        Operands.of(expression).forEach(operand -> collect(operand, calls));
    }

    private ElementSource elements(FunctionCall call) {
        List<Expression> written = call.arguments();
        if (call.distinct()
                || call.over().isPresent()
                || call.filter().isPresent()
                || !call.withinGroup().isEmpty()) {
            throw BindingRefusals.invalid(
                    call.name().text() + " is no aggregate, so it takes no DISTINCT, ORDER BY, FILTER or OVER",
                    call.position());
        }
        RowFunction function = RowFunction.find(call.name().text());
        if (function != null) {
            return new ElementSource(expressions.rows(function.rows(), call), function.columns());
        } else if (!GeneratedSeries.makesRows(call.name().text())) {
            Scalar value = expressions.bind(call);
            return new ElementSource(
                    ScalarFunctions.LIST.of(value), List.of(expressions.types().describe("", value)));
        } else if (call.name().text().equalsIgnoreCase("UNNEST") && written.size() > 1) {
            written.forEach(array -> binding.parameters().expect(array, SqlType.LIST, null));
            List<Scalar> arrays = expressions.bindAll(written).stream()
                    .map(expressions.documents()::flat)
                    .toList();
            return new ElementSource(
                    new Scalar.Call(RowFunction.ZIP, arrays),
                    arrays.stream()
                            .map(array -> expressions.documents().column("unnest", array))
                            .toList());
        } else if (!call.name().text().equalsIgnoreCase(GeneratedSeries.NAME)) {
            if (written.size() != 1) {
                throw BindingRefusals.invalid("UNNEST takes one list, set or map", call.position());
            }
            Scalar collection = expressions.bind(written.get(0));
            binding.parameters().expect(written.get(0), SqlType.LIST, null);
            return new ElementSource(
                    expressions.documents().flat(collection),
                    List.of(expressions.documents().column("", collection)));
        } else if (written.size() < 2 || written.size() > 3) {
            throw BindingRefusals.invalid(
                    "wrong number of arguments: write " + GeneratedSeries.NAME + "(start, stop [, step])",
                    call.position());
        }
        List<Scalar> operands = new ArrayList<>(expressions.bindAll(written));
        ScalarTypes types = new ScalarTypes(scope);
        if (operands.stream()
                        .map(types::of)
                        .anyMatch(type -> type == SqlType.DATE || type.isTimestamp() || type == SqlType.INTERVAL)
                || written.get(written.size() - 1) instanceof Expression.StringLiteral) {
            if (written.size() == 2) {
                throw BindingRefusals.invalid(
                        "a series of dates needs a step, such as INTERVAL '1 day'", call.position());
            }
            written.subList(0, 2).forEach(end -> binding.parameters().expect(end, SqlType.TIMESTAMP, null));
            SqlType ends = typeOfEnds(written, operands.subList(0, 2), types);
            if (ends == SqlType.DATE && binding.has(Meaning.POSTGRESQL_TIMES)) {
                ends = SqlType.TIMESTAMPTZ;
                operands.subList(0, 2).replaceAll(day -> Conversions.castOf(day, SqlType.TIMESTAMPTZ));
            }
            return new ElementSource(
                    new Scalar.Call(GeneratedSeries.TIMESTAMPS, operands),
                    ends.isTimestamp() ? ends : SqlType.TIMESTAMP);
        }
        written.forEach(number -> binding.parameters().expect(number, SqlType.NUMBER, null));
        if (operands.size() == 2) {
            operands.add(ONE);
        }
        boolean isWhole = Stream.of(operands.get(0), operands.get(2))
                .allMatch(operand -> operand instanceof Scalar.Constant constant
                        ? constant.value() instanceof AttributeValue.NumberValue number
                                && number.value().scale() <= 0
                        : types.of(operand) == SqlType.INTEGER || types.of(operand) == SqlType.BIGINT);
        Scalar series = new Scalar.Call(GeneratedSeries.NUMBERS, operands);
        ValueForm common = operands.stream()
                .map(types.forms()::of)
                .reduce(ValueForm::beside)
                .orElseThrow();
        if (binding.has(Meaning.TYPED_NUMBERS) && operands.stream().noneMatch(Scalar.Argument.class::isInstance)) {
            // Each value is a sum of the start and steps, so the stop adds nothing to its scale.
            ValueForm ofSums =
                    types.forms().of(operands.get(0)).beside(types.forms().of(operands.get(2)));
            return common.isWhole()
                    ? new ElementSource(series, common.type())
                    : new ElementSource(
                            series, List.of(column("", SqlType.NUMBER).withForm(ValueForm.decimal(ofSums.scale()))));
        }
        return new ElementSource(series, isWhole ? SqlType.BIGINT : SqlType.NUMBER);
    }

    /** The type of the two ends of a series of times. An end without a type or a zone becomes an instant beside one. */
    private SqlType typeOfEnds(List<Expression> written, List<Scalar> ends, ScalarTypes types) {
        for (int end = 0; end < 2; end++) {
            SqlType own = types.of(ends.get(end));
            boolean isOpen = written.get(end) instanceof Expression.StringLiteral
                    || written.get(end) instanceof Expression.Parameter;
            SqlType other = types.of(ends.get(1 - end));
            if ((other == SqlType.TIMESTAMPTZ && (isOpen || own == SqlType.DATE || own == SqlType.LOCAL_TIMESTAMP))
                    || (other == SqlType.DATE && isOpen && binding.has(Meaning.POSTGRESQL_TIMES))) {
                ends.set(end, Conversions.castOf(ends.get(end), SqlType.TIMESTAMPTZ));
            }
        }
        return CommonType.of(types.of(ends.get(0)), types.of(ends.get(1)));
    }
}
