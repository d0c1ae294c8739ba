package io.partita.planner.binder.write;

import io.partita.engine.api.table.ColumnDefinition;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement.InsertQuery;
import io.partita.planner.binder.bound.BoundQuery;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.bound.OpenStar;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.MatchedTypes;
import io.partita.planner.binder.query.QueryBinder;
import io.partita.planner.binder.query.RelationBinder;
import io.partita.planner.binder.query.SelectListBinder;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.binder.table.WrittenForms;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.catalog.names.ChangeMembers;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * INSERT of the rows of a query. The columns go into the listed attributes by position; without a list,
 * {@link InsertTargets} decides, and {@code *} and {@code SELECT VALUE} copy whole items.
 */
final class InsertQueryBinder {
    private final Binding binding;
    private final InsertQuery source;
    private final TableScope scope;
    private final WritePlan.Put put;

    /**
     * A binder for one statement.
     *
     * @param put what becomes of each row
     */
    InsertQueryBinder(Binding binding, InsertQuery source, TableScope scope, WritePlan.Put put) {
        this.binding = binding;
        this.source = source;
        this.scope = scope;
        this.put = put;
    }

    BoundStatement bind() {
        binding.views().reads().allowFewerRows(source.query());
        BoundStatement query = new QueryBinder(binding).bind(source.query());
        if (source.query().body() instanceof Query.Select select
                && select.value().isPresent()) {
            if (!source.columns().isEmpty()) {
                throw BindingRefusals.invalid(
                        "whole items are inserted as they are: name the columns of the SELECT too, or leave out the list",
                        source.columns().get(0).position());
            }
            SqlTable copied = query instanceof BoundStatement.Queried single
                            && single.query().output() instanceof BoundQuery.Columns value
                            && value.scalars().get(0) instanceof Scalar.WholeItem
                    ? single.query().table()
                    : null;
            return write(query, rows -> ofItems(rows, copied));
        } else if (query instanceof BoundStatement.Queried single
                && single.query().output() instanceof BoundQuery.AllAttributes) {
            if (source.columns().isEmpty() && keepsNames(single.query().table())) {
                return write(query, rows -> ofItems(rows, single.query().table()));
            }
            query = new RelationBinder(binding).statement(source.query());
        }
        OpenStar star = query instanceof BoundStatement.Related related
                ? related.query().star()
                : null;
        return write(query, rows -> ofColumns(rows, star));
    }

    private static BoundStatement write(BoundStatement query, Function<Plan.Reading, WritePlan> write) {
        return new BoundStatement.Inserting(query, rows -> new Plan.Writing(write.apply((Plan.Reading) rows)));
    }

    /** Whether each attribute of a table is copied under its own name. */
    private boolean keepsNames(SqlTable copied) {
        List<ColumnDescription> columns = SelectListBinder.known(binding.names().expand(copied));
        Set<String> sampled = columns.stream()
                .filter(ColumnDescription::isSampled)
                .map(ColumnDescription::label)
                .collect(Collectors.toSet());
        return targets(columns, new OpenStar(List.of(copied), sampled))
                .equals(columns.stream().map(ColumnDescription::label).toList());
    }

    private List<String> targets(List<ColumnDescription> columns, @Nullable OpenStar star) {
        return new InsertTargets(binding, put, source.query()).of(columns, star);
    }

    /** @param copied the table whose items these are, or null */
    private WritePlan ofItems(Plan.Reading query, @Nullable SqlTable copied) {
        ColumnDescription.Members image = copied == null && query.columns().size() == 1
                ? query.columns().get(0).members()
                : null;
        SqlTable origin = image == null ? copied : binding.catalog().table(image.table());
        List<ColumnDescription> columns = origin == null ? List.of() : SelectListBinder.known(origin);
        if (image != null) {
            ChangeMembers members = new ChangeMembers(binding.catalog().table(image.table()), image.isKey());
            columns.forEach(column ->
                    members.requireCertain(column.label(), source.query().position()));
        }
        WritePlan.Put each = each(columns.stream().map(ColumnDescription::label).toList(), columns, put.defaults());
        return new WritePlan.PutEach(each, wholeItems(query), List.of(), namesTable());
    }

    /** A column that its own INSERT left out is NULL in SQL and MISSING in the item. Its copy must not become a default. */
    private WritePlan ofColumns(Plan.Reading query, @Nullable OpenStar star) {
        List<String> attributes = attributes(query.columns(), star);
        expectValues(source.query().body(), attributes);
        ColumnRules rules = ColumnRules.of(put.table().definition());
        MatchedTypes matched = new ExpressionBinder(binding, null).matched();
        for (int place = 0; place < attributes.size(); place++) {
            matched.requireAssignable(
                    source.position(), query.columns().get(place).certainType(), rules.of(attributes.get(place)));
        }
        WritePlan.Put each = each(attributes, query.columns(), put.defaults().without(attributes));
        return new WritePlan.PutEach(
                each,
                inStoredForms(source.columns().isEmpty() ? query.revealed() : query, attributes),
                attributes,
                namesTable());
    }

    private Plan.Reading inStoredForms(Plan.Reading query, List<String> attributes) {
        WrittenForms forms = new WrittenForms(binding, put.table());
        List<Scalar> outputs = IntStream.range(0, query.columns().size())
                .mapToObj(place -> place < attributes.size()
                        ? forms.of(
                                attributes.get(place),
                                new Scalar.Column(place),
                                query.columns().get(place).type(),
                                false)
                        : new Scalar.Column(place))
                .toList();
        return outputs.stream().allMatch(Scalar.Column.class::isInstance)
                ? query
                : new Plan.Reading(new RowNode.Project(query.root(), outputs), query.columns());
    }

    private WritePlan.Put each(List<String> attributes, List<ColumnDescription> columns, RowDefaults defaults) {
        WrittenForms forms = new WrittenForms(binding, put.table());
        return new WritePlan.Put(
                forms.withKeySpellings(name -> attributes.contains(name)
                        && columns.get(attributes.indexOf(name)).type().isTimestamp()),
                put.items(),
                ColumnRules.ofCopies(put.table().definition(), attributes, columns)
                        .keeping(name -> attributes.contains(name)
                                && isDeclaredAlike(columns.get(attributes.indexOf(name)), name))
                        .spelling(forms.ofKey()),
                defaults,
                put.conflict(),
                put.target(),
                put.update(),
                put.returned());
    }

    /** Whether a column of the query is a stored attribute with the declaration of its target, so that a copy has nothing to convert. */
    private boolean isDeclaredAlike(ColumnDescription column, String target) {
        return column.table() != null
                && binding.catalog().hasTable(column.table())
                && declaredType(binding.catalog().table(column.table()), column.attribute())
                        .filter(declaredType(put.table(), target).orElse("")::equals)
                        .isPresent();
    }

    private static Optional<String> declaredType(SqlTable table, @Nullable String attribute) {
        return table.definition().columns().stream()
                .filter(column -> column.name().equals(attribute))
                .map(ColumnDefinition::typeName)
                .findFirst();
    }

    /** Checks the literals that the query passes straight into columns, and notes such parameters of TIMESTAMPTZ columns. */
    private void expectValues(Query.QueryBody body, List<String> attributes) {
        if (body instanceof Query.SetOperation both) {
            expectValues(both.left(), attributes);
            expectValues(both.right(), attributes);
        } else if (body instanceof Query.Select select && select.items().size() == attributes.size()) {
            for (int place = 0; place < attributes.size(); place++) {
                if (select.items().get(place) instanceof Query.Output output) {
                    expectValue(output.expression(), attributes.get(place));
                }
            }
        }
    }

    private void expectValue(Expression value, String attribute) {
        if (value instanceof Expression.Parameter parameter) {
            new ExpressionBinder(binding, null)
                    .matched()
                    .requireAssignable(
                            value,
                            new Scalar.Argument(parameter.index(), false),
                            ColumnRules.of(put.table().definition()).of(attribute));
        }
        if (put.table().holdsInstants(attribute)) {
            binding.parameters().expect(value, SqlType.TIMESTAMPTZ, attribute);
        } else if (value instanceof Expression.StringLiteral && binding.has(Meaning.STRICT_TYPES)) {
            AssignedValueBinder.tryLiteral(
                    value, ColumnRules.of(put.table().definition()).of(attribute), binding);
        }
    }

    private static Plan.Reading wholeItems(Plan.Reading query) {
        return query.root() instanceof RowNode.AllAttributes all
                ? new Plan.Reading(
                        new RowNode.Project(all.input(), List.of(new Scalar.WholeItem())),
                        List.of(new ColumnDescription("item", SqlType.MAP, null, null)))
                : query;
    }

    private List<String> attributes(List<ColumnDescription> columns, @Nullable OpenStar star) {
        List<String> attributes = source.columns().isEmpty()
                ? targets(columns, star)
                : source.columns().stream()
                        .map(name -> scope.attribute(name, Use.ASSIGNED))
                        .toList();
        // An unknown name that the query reads is no backfill, although it also labels the target.
        attributes.stream()
                .filter(name -> !binding.names().isUnsampled(name)
                        || columns.stream().noneMatch(column -> name.equals(column.attribute())))
                .forEach(name -> scope.stored(new Identifier(name, true, source.position())));
        if (attributes.size() != columns.size()) {
            throw BindingRefusals.invalid(
                    "the query has " + columns.size() + " columns for " + attributes.size() + " attributes",
                    source.query().position());
        }
        checkOnce(attributes);
        checkComplete(attributes);
        return attributes;
    }

    private void checkOnce(List<String> attributes) {
        Set<String> names = new HashSet<>();
        for (String attribute : attributes) {
            if (!names.add(attribute)) {
                throw BindingRefusals.invalid("attribute " + attribute + " is named twice", source.position());
            }
        }
    }

    private void checkComplete(List<String> attributes) {
        for (String key : put.table().givenKey()) {
            if (!attributes.contains(key) && !put.defaults().fills(key)) {
                throw new QueryException(
                        QueryErrorCode.NULL_KEY,
                        "the query has no column for the key attribute " + key
                                + (put.table().isSqlTable()
                                        ? ": list the columns behind the table, in the order of the query"
                                        : ": name one so, with AS, or list the attributes behind the table"),
                        source.position());
            }
        }
    }

    /** Whether the query reads the table that is written, through views too, and could meet again what was inserted. */
    private boolean namesTable() {
        return binding.views().tables().contains(scope.table().name());
    }
}
