package io.partita.planner.binder.query;

import io.partita.engine.api.expression.Path;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.query.QueryFields.SourceColumn;
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.binder.scope.KeyType;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.syntax.PathSteps;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.function.GeneratedSeries;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The sources of one SELECT, and what its scalars read of them. {@link NameLookup} resolves its names to {@link QueryFields}. */
final class RelationScope implements Scope {
    private final Binding binding;

    private final QueryFields fields;
    private final CommonColumns common = new CommonColumns();
    private final NameLookup lookup;
    private final MemberBinder members;
    private final @Nullable RelationScope outer;
    private boolean hasSqlRows;
    private boolean hasDocumentRows;
    private final List<FromSource> sources = new ArrayList<>();
    private final Map<FunctionCall, FromSource> madeRows = new HashMap<>();
    private @Nullable GroupBinder groups;
    private @Nullable SubqueryBinder subqueries;

    /**
     * @param outer the scope of the query around this one, or null
     * @param isImplied whether the statement has a join with that query, of which the binder has made this subquery
     */
    RelationScope(Binding binding, @Nullable RelationScope outer, boolean isImplied) {
        this.binding = binding;
        this.fields = new QueryFields(binding, sources);
        this.members = new MemberBinder(binding, fields::describe);
        this.outer = outer;
        this.lookup = new NameLookup(this, binding, outer == null ? null : outer.lookup, isImplied);
    }

    QueryFields fields() {
        return fields;
    }

    CommonColumns common() {
        return common;
    }

    NameLookup lookup() {
        return lookup;
    }

    boolean allowsAggregates() {
        return Objects.requireNonNull(groups).allowsAggregates();
    }

    void use(GroupBinder groupBinder, SubqueryBinder subqueryBinder) {
        this.groups = groupBinder;
        this.subqueries = subqueryBinder;
    }

    /**
     * Adds a source behind the others.
     *
     * @throws QueryException if the name is taken
     */
    void add(FromSource source) {
        for (FromSource other : sources) {
            if (other.isNamed(source.name()) && !source.name().text().isEmpty()) {
                throw BindingRefusals.invalid(
                        "there are two tables called " + source.name().text() + " here; give one of them an alias: "
                                + source.name().text() + " AS other",
                        source.name().position());
            }
        }
        sources.add(source);
        source.origins().forEach(origin -> {
            hasSqlRows |= origin == ValueOrigin.SQL_TABLE;
            hasDocumentRows |= origin == ValueOrigin.UNKNOWN;
        });
    }

    List<FromSource> sources() {
        return sources;
    }

    /** The source of this name. */
    FromSource source(Identifier name) {
        for (FromSource source : sources) {
            if (source.isNamed(name)) {
                return source;
            }
        }
        throw BindingRefusals.starOfUnknownTable(name);
    }

    /** Lets the call of a function that makes rows stand for the only column of a source. */
    void makesRows(FunctionCall call, FromSource source) {
        madeRows.put(call, source);
    }

    /** The call among the items that makes rows, if there is one. */
    Optional<FunctionCall> rowMaker() {
        return madeRows.keySet().stream().findFirst();
    }

    /** The column that a scalar reads unchanged: a field, or a member of a field that holds a row. */
    Optional<ColumnDescription> origin(Scalar scalar) {
        return Optional.ofNullable(
                scalar instanceof Scalar.Column field ? fields.describe(field) : members.describe(scalar));
    }

    @Override
    public Expression written(Scalar.Column field) {
        return fields.get(field).written();
    }

    @Override
    public Scalar stepInto(Scalar base, List<PathStep> steps) {
        Scalar member = PathSteps.stepInto(base, members.resolve(base, steps));
        DocumentPlace.of(member, this).checkNames(binding, steps, steps.get(0).position(), Use.READ);
        return member;
    }

    @Override
    public DocumentPlace place(Scalar leaf) {
        SourceColumn of = fields.sourceColumn(leaf);
        if (of == null) {
            return lookup.outerPlace(leaf);
        }
        DocumentPlace place = of.source().place(of.column());
        ColumnDescription column = fields.describe((Scalar.Column) leaf);
        return place.equals(DocumentPlace.UNKNOWN)
                        && column.table() != null
                        && column.attribute() != null
                        && (column.type() == SqlType.MAP || column.type() == SqlType.LIST)
                ? DocumentPlace.in(binding.catalog().table(column.table()), Path.of(column.attribute()))
                : place;
    }

    @Override
    public SqlType type(Scalar leaf) {
        return origin(leaf).map(ColumnDescription::certainType).orElse(SqlType.ANY);
    }

    @Override
    public ValueForm form(Scalar leaf) {
        return origin(leaf).map(ColumnDescription::form).orElse(ValueForm.NONE);
    }

    @Override
    public @Nullable String declaredType(Scalar scalar) {
        String table = table(scalar);
        return table == null || attribute(scalar) == null
                ? null
                : binding.catalog().table(table).declaredType(attribute(scalar));
    }

    @Override
    public ValueOrigin valueOrigin(Scalar leaf) {
        return origin(leaf).map(ColumnDescription::origin).orElse(ValueOrigin.UNKNOWN);
    }

    @Override
    public @Nullable KeyType keyType(Scalar scalar) {
        SourceColumn of = fields.sourceColumn(scalar);
        return of == null ? null : of.source().keyType(of.column());
    }

    @Override
    public @Nullable NestedPath nestedPath(Scalar scalar) {
        SourceColumn of = fields.sourceColumn(scalar);
        return of != null && of.source() instanceof FromSource.OfTable table
                ? table.scope().nestedPath(table.output(of.column()))
                : null;
    }

    @Override
    public @Nullable String table(Scalar scalar) {
        return origin(scalar).map(ColumnDescription::table).orElse(null);
    }

    @Override
    public @Nullable String attribute(Scalar scalar) {
        return origin(scalar).map(ColumnDescription::attribute).orElse(null);
    }

    @Override
    public Scalar aggregate(FunctionCall call) {
        if (madeRows.containsKey(call)) {
            return fields.field(madeRows.get(call), 0, call);
        } else if (GeneratedSeries.makesRows(call.name().text())) {
            throw BindingRefusals.invalid(
                    call.name().text() + " makes rows, so it stands in FROM or among the items of a SELECT",
                    call.position());
        }
        return groups == null ? Scope.super.aggregate(call) : groups.bind(call);
    }

    @Override
    public Scalar subquery(Expression expression) {
        return subqueries == null ? Scope.super.subquery(expression) : subqueries.bind(expression);
    }

    @Override
    public boolean hasOnlySqlTables() {
        return !hasDocumentRows && (hasSqlRows || (outer != null && outer.hasOnlySqlTables()));
    }

    @Override
    public Scalar resolve(PathExpression path) {
        return lookup.resolve(path);
    }

    @Override
    public boolean hasColumn(Identifier qualifier, Identifier column) {
        return lookup.hasColumn(qualifier, column);
    }

    @Override
    public boolean knows(Identifier name) {
        return lookup.knows(name);
    }

    @Override
    public Scalar.@Nullable Call row(PathExpression name) {
        return lookup.row(name);
    }

    @Override
    public boolean isRow(Identifier name) {
        return lookup.isRow(name);
    }

    @Override
    public @Nullable Scalar presence(PathExpression name) {
        return lookup.presence(name);
    }

    @Override
    public @Nullable SqlTable tableCalled(Identifier name) {
        return lookup.tableCalled(name);
    }

    @Override
    public @Nullable SqlTable tableOfStar(Identifier name) {
        return lookup.tableOfStar(name);
    }
}
