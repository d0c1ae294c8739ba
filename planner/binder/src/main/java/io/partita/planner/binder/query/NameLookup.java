package io.partita.planner.binder.query;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.binder.bound.BoundField;
import io.partita.planner.binder.bound.OpenStar;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ScalarTypes;
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.binder.syntax.PathSteps;
import io.partita.planner.catalog.names.NameClash;
import io.partita.planner.catalog.names.StatementNames;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.catalog.sample.MemberNames;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a name means in one SELECT. It looks among the columns that are known there, then in the queries around, and otherwise takes the name for an
 * attribute of the only table there is. {@link NameClash} decides between a table and a column of the same name.
 */
final class NameLookup {
    private final RelationScope scope;
    private final QueryFields fields;
    private final Binding binding;
    private final StatementNames names;
    private final List<FromSource> sources;
    private final @Nullable NameLookup outer;
    private final boolean isImplied;
    private final Map<Identifier, Supplier<Scalar>> groupNames = new LinkedHashMap<>();
    private final Map<Scalar, DocumentPlace> outerPlaces = new HashMap<>();
    private @Nullable PathExpression correlation;
    private boolean isHidden;
    private int readsFromWithin;

    /** Whose names have been resolved since {@link #owners} began to watch, also for subqueries. */
    private Set<Owner> resolved = EnumSet.noneOf(Owner.class);

    /** @param isImplied whether the statement has a join with the query around, of which the binder has made this subquery */
    NameLookup(RelationScope scope, Binding binding, @Nullable NameLookup outer, boolean isImplied) {
        this.scope = scope;
        this.fields = scope.fields();
        this.binding = binding;
        this.names = binding.names();
        this.sources = scope.sources();
        this.outer = outer;
        this.isImplied = isImplied;
    }

    /** The query that a name belongs to. */
    enum Owner {
        THIS,
        OUTER,
        /** The query around has the name, but items of a document table of this query may have it too. */
        EITHER
    }

    /** Lets a name of GROUP BY stand for a key or for the rows of a group, wherever an aggregate may stand. */
    void nameOfGroup(Identifier name, Supplier<Scalar> value) {
        if (groupName(name).isPresent()) {
            throw BindingRefusals.invalid(
                    "GROUP BY gives the name " + name.text() + " twice; choose another", name.position());
        }
        groupNames.put(name, value);
    }

    private Optional<Identifier> groupName(Identifier name) {
        return groupNames.keySet().stream()
                .filter(each -> FromSource.matches(each, name))
                .findFirst();
    }

    /** Whether GROUP BY has given a name, here or around. */
    boolean isNameOfGroup(Identifier name) {
        return groupName(name).isPresent() || (outer != null && outer.isNameOfGroup(name));
    }

    /** Whether a name ranges over values, here or around. */
    boolean isVariable(Identifier name) {
        return sources.stream().anyMatch(source -> source instanceof FromSource.OfValues && source.isNamed(name))
                || (outer != null && outer.isVariable(name));
    }

    Scalar resolve(PathExpression path) {
        Scalar found = find(path);
        if (found == null) {
            found = assume(path);
        }
        if (found == null) {
            throw unknown(path);
        }
        return found;
    }

    /** What is known under this name, here or around. */
    private @Nullable Scalar find(PathExpression path) {
        if (isHidden) {
            return ofOuter(Objects.requireNonNull(outer).find(path), path);
        }
        Scalar found = ofGroup(path);
        boolean isRowHidden = found == null && isRowHidden(path);
        if (found == null && !isRowHidden) {
            found = qualified(path);
        }
        if (found == null && !isOfOuterTable(path)) {
            found = unqualified(path);
        }
        if (found == null && !isRowHidden) {
            found = ownRow(path);
        }
        if (found != null) {
            resolved.add(Owner.THIS);
        }
        if (found != null || outer == null) {
            return found;
        }
        Scalar ofOuter = ofOuter(outer.find(path), path);
        if (ofOuter != null && outer.nearest(path.root()).isEmpty()) {
            refuseRival(path, null);
        }
        return ofOuter;
    }

    /**
     * Refuses a name that was found elsewhere, if an item of one of these tables may have it although the sample does not.
     *
     * @param owner the source of this query that has the name, or null for one of a query around. In a join, only a table that gets a value under that name is in doubt
     */
    private void refuseRival(PathExpression path, @Nullable FromSource owner) {
        for (FromSource source : binding.views().isEmpty() ? sources : List.<FromSource>of()) {
            if (!source.equals(owner)
                    && source instanceof FromSource.OfTable table
                    && table.scope().view() == null
                    && (owner == null
                            || names.isAssigned(
                                    table.scope().table(), path.root().text()))
                    && names.mayHaveUnsampled(table.scope().table())) {
                String name = path.root().text();
                String other = Optional.ofNullable(owner)
                        .or(() -> visible()
                                .filter(each -> each.sampled(path.root()).isPresent())
                                .findFirst())
                        .map(each -> each.name().text())
                        .orElse("…");
                throw new QueryException(
                        QueryErrorCode.AMBIGUOUS_NAME,
                        name + " can mean " + other + "." + name + ", or "
                                + source.name().text() + "." + name
                                + " of the items outside its sample; write the one that is meant",
                        path.position());
            }
        }
    }

    private @Nullable Scalar ofGroup(PathExpression path) {
        return groupNames.isEmpty() || !scope.allowsAggregates()
                ? null
                : groupName(path.root())
                        .map(name -> groupNames.get(name).get())
                        .filter(value ->
                                !isOfTable(path, nearest(path.root()), Stream.of(new ScalarTypes(scope).of(value))))
                        .map(value -> path.steps().isEmpty() ? value : scope.stepInto(value, path.steps()))
                        .orElse(null);
    }

    /** The sources whose names are seen here, the innermost first. */
    private Stream<FromSource> visible() {
        return Stream.iterate(this, Objects::nonNull, each -> each.outer)
                .filter(each -> !each.isHidden)
                .flatMap(each -> each.sources.stream());
    }

    private Optional<FromSource> nearest(Identifier name) {
        return visible().filter(source -> source.isNamed(name)).findFirst();
    }

    private Optional<FromSource> own(Identifier name) {
        return sources.stream().filter(source -> source.isNamed(name)).findFirst();
    }

    /** Whether the name of a source of this query means a column of another source, here or around. */
    private boolean isRowHidden(PathExpression path) {
        Identifier name = path.root();
        FromSource named = NameClash.qualifiedColumn(path) == null ? own(name).orElse(null) : null;
        // GROUP AS asks for the row by the very identifier that stands in FROM.
        if (named == null || named.name().equals(name)) {
            return false;
        } else if (named.knownType(name).isPresent()) {
            return scope.common().shared(name) != null;
        }
        // An undeclared attribute hides the name of a table, but no alias.
        boolean isAlias =
                !(named instanceof FromSource.OfTable table && table.scope().isOwnName(name));
        return visible()
                .filter(source -> !(source instanceof FromSource.OfValues && source.isNamed(name)))
                .flatMap(source -> (isAlias ? source.knownType(name) : source.sampledType(name)).stream())
                .anyMatch(type -> NameClash.hidesRow(path, type));
    }

    /** Whether a path begins with a table of a query around, although a column of this query may have its name. */
    private boolean isOfOuterTable(PathExpression path) {
        if (outer == null
                || NameClash.qualifiedColumn(path) == null
                || own(path.root()).isPresent()) {
            return false;
        }
        return (isImplied && outer.own(path.root()).isPresent())
                || isOfTable(
                        path,
                        outer.nearest(path.root()),
                        sources.stream().flatMap(source -> source.knownType(path.root()).stream()));
    }

    /** Whether a path names a column of a table, and no member of the values that have the name of that table. */
    private boolean isOfTable(PathExpression path, Optional<FromSource> table, Stream<SqlType> values) {
        Identifier column = NameClash.qualifiedColumn(path);
        return column != null
                && table.isPresent()
                && values.noneMatch(type -> NameClash.isMember(
                        path, type, table.get().sampledType(column).isPresent(), binding.has(Meaning.JSON_VALUES)));
    }

    private @Nullable Scalar qualified(PathExpression path) {
        for (FromSource source : sources) {
            if (source.isNamed(path.root())) {
                Scalar found = within(source, path);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    /** {@code source.column.step}, or the source itself. */
    private @Nullable Scalar within(FromSource source, PathExpression path) {
        if (source instanceof FromSource.OfTable table) {
            Scalar output = table.scope().resolve(path);
            return fields.field(source, table.column(output), path);
        }
        if (path.steps().isEmpty()
                || (path.beginsWithArrow() && source.known(path.root()).isPresent())) {
            return null;
        }
        if (!(path.steps().get(0) instanceof NameStep first)) {
            return null;
        }
        OptionalInt column = source.known(first.name());
        if (source instanceof FromSource.OfValues values && (column.isEmpty() || !values.isOfSql())) {
            checkMember(values.describe(0), path);
            return column(source, 0, path, 0);
        }
        return column.isEmpty() ? rare(source, first.name(), path, 1) : column(source, column.getAsInt(), path, 1);
    }

    /** A member of a number or a text is missing in every row, so the list of columns has probably been left out of the alias. */
    private void checkMember(ColumnDescription value, PathExpression path) {
        if (StatementNames.isDotted(path) && !NameClash.mayHaveMembers(value.certainType())) {
            String variable = path.root().text();
            String column = NameClash.qualifiedColumn(path).text();
            String message = variable + " has no column or member " + column + "; write " + variable
                    + " alone, or name its column: AS " + variable + " (" + column + ")";
            if (scope.hasOnlySqlTables()
                    ? binding.hasOnSqlTables(Meaning.DECLARED_NAMES)
                    : binding.has(Meaning.DECLARED_NAMES)) {
                throw new QueryException(QueryErrorCode.UNKNOWN_COLUMN, message, path.position());
            }
            binding.warnings().add(new Execution.Warning(Execution.Warning.UNKNOWN_NAME, message));
        }
    }

    /** An attribute that the star of a derived table has no column for, or null if it can have none of this name. */
    private @Nullable Scalar rare(FromSource source, Identifier name, PathExpression path, int from) {
        OpenStar star = source.star();
        if (star == null
                || star.tables().stream()
                        .anyMatch(table -> names.find(table, name).isPresent())) {
            return null;
        }
        Scalar value = OpenStar.attribute(
                fields.field(source, source.otherAttributes(), path),
                from == 0 ? names.use(star.tables(), path, Use.READ) : names.use(star.tables(), name, Use.READ));
        return from == path.steps().size()
                ? value
                : PathSteps.stepInto(
                        value, path.steps().subList(from, path.steps().size()));
    }

    boolean hasColumn(Identifier qualifier, Identifier column) {
        return sources.stream()
                        .anyMatch(source -> source.isNamed(qualifier)
                                && source.known(column).isPresent())
                || (outer != null && outer.hasColumn(qualifier, column));
    }

    /** Whether a name is that of a source, of a column or of a sampled attribute, here or around. */
    boolean knows(Identifier name) {
        return groupName(name).isPresent()
                || sources.stream()
                        .anyMatch(source ->
                                source.isNamed(name) || source.sampled(name).isPresent())
                || (outer != null && outer.knows(name));
    }

    private @Nullable Scalar unqualified(PathExpression path) {
        if (StatementNames.isDotted(path) && own(path.root()).isEmpty()) {
            sources.forEach(source -> checkDot(source, path));
        } else if (StatementNames.isDotted(path)) {
            sources.forEach(source ->
                    source.known(path.root()).ifPresent(column -> checkMember(source.describe(column), path)));
        }
        Scalar shared = scope.common().shared(path.root());
        if (shared != null) {
            return path.steps().isEmpty() ? shared : PathSteps.stepInto(shared, path.steps());
        }
        List<FromSource> owners = sources.stream()
                .filter(source -> source.known(path.root()).isPresent())
                .toList();
        if (owners.isEmpty() && !isQualifierAround(path)) {
            owners = sources.stream()
                    .filter(source -> source.sampled(path.root()).isPresent())
                    .toList();
        }
        if (owners.size() > 1) {
            throw ambiguous(path, owners);
        } else if (owners.size() == 1) {
            refuseRival(path, owners.get(0));
        }
        return owners.isEmpty()
                ? member(path, place -> place.knownShape(binding))
                : column(owners.get(0), owners.get(0).sampled(path.root()).getAsInt(), path, 0);
    }

    /** The member of the elements of one source that a name means, if a sample shows it; or null. */
    private @Nullable Scalar member(PathExpression path, Function<DocumentPlace, MemberNames> sample) {
        Identifier name = path.root();
        List<FromSource> owners = nearest(name).isPresent()
                ? List.of()
                : sources.stream()
                        .filter(source -> source instanceof FromSource.OfValues
                                && sample.apply(source.place(0)).names().contains(name.text()))
                        .toList();
        if (owners.size() > 1) {
            throw ambiguous(path, owners);
        }
        return owners.isEmpty()
                ? null
                : scope.stepInto(
                        fields.field(owners.get(0), 0, path),
                        Stream.concat(Stream.of(new NameStep(name, name.position())), path.steps().stream())
                                .toList());
    }

    /** Reports a dot after a column that has no members, where the statement has likely left a table out. */
    private void checkDot(FromSource source, PathExpression path) {
        if (source instanceof FromSource.OfTable table) {
            names.checkDot(table.scope().table(), path);
        } else {
            source.known(path.root())
                    .ifPresent(column -> names.checkDot(source.describe(column), path, binding.catalog()::table));
        }
    }

    /** Whether a path begins with the name of a table of an outer query, which no undeclared attribute hides. */
    private boolean isQualifierAround(PathExpression path) {
        return outer != null
                && !path.steps().isEmpty()
                && outer.nearest(path.root()).isPresent();
    }

    /** All columns of a source of this name as a map. */
    private Scalar.@Nullable Call ownRow(PathExpression path) {
        for (FromSource source : sources) {
            if (path.steps().isEmpty() && source.isNamed(path.root()) && !(source instanceof FromSource.OfTable)) {
                List<Scalar> namesAndValues = new ArrayList<>();
                for (int column : source.all()) {
                    namesAndValues.add(new Scalar.Constant(
                            AttributeValue.of(source.describe(column).label())));
                    namesAndValues.add(fields.field(source, column, path));
                }
                return new Scalar.Call(ScalarFunctions.MAP, namesAndValues);
            }
        }
        return null;
    }

    Scalar.@Nullable Call row(PathExpression name) {
        FromSource source = isHidden ? null : own(name.root()).orElse(null);
        if (source == null) {
            return outer == null ? null : (Scalar.Call) ofOuter(outer.row(name), name);
        }
        resolved.add(Owner.THIS);
        return source instanceof FromSource.OfValues ? null : ownRow(name);
    }

    boolean isRow(Identifier name) {
        return groupName(name).isEmpty()
                && nearest(name)
                        .filter(source ->
                                !(source instanceof FromSource.OfTable || source instanceof FromSource.OfValues))
                        .isPresent()
                && visible().noneMatch(source -> source.knownType(name).isPresent());
    }

    @Nullable
    Scalar presence(PathExpression name) {
        FromSource source = isHidden ? null : own(name.root()).orElse(null);
        if (source == null) {
            return outer == null ? null : ofOuter(outer.presence(name), name);
        }
        return source.isOptional() && !(source instanceof FromSource.OfValues)
                ? fields.field(source, source.marker(), name)
                : null;
    }

    /** A column with the steps behind it. */
    private Scalar column(FromSource source, int column, PathExpression path, int from) {
        source.requireOne(column, path.position());
        List<PathStep> steps = path.steps().subList(from, path.steps().size());
        if (source instanceof FromSource.OfTable table && !steps.isEmpty()) {
            ColumnDescription description = table.describe(column);
            List<Path.Step> further = PathSteps.steps(steps);
            Path longer =
                    new Path(description.attribute() == null ? description.label() : description.attribute(), further);
            Scalar member = fields.field(source, table.column(new Scalar.Attribute(longer)), path);
            DocumentPlace.of(member, scope).checkNames(binding, steps, path.position(), Use.READ);
            return member;
        }
        Scalar.Column field = fields.field(source, column, path);
        return steps.isEmpty() ? field : scope.stepInto(field, steps);
    }

    /** An attribute that nobody has declared, of the only table that could have it. */
    private @Nullable Scalar assume(PathExpression path) {
        if (isHidden) {
            return ofOuter(Objects.requireNonNull(outer).assume(path), path);
        }
        Scalar member = member(path, place -> place.shape(binding));
        if (member != null) {
            resolved.add(Owner.THIS);
            return member;
        }
        List<FromSource.OfTable> tables = sources.stream()
                .filter(FromSource.OfTable.class::isInstance)
                .map(FromSource.OfTable.class::cast)
                .toList();
        if (tables.size() == 1) {
            resolved.add(Owner.THIS);
            FromSource.OfTable table = tables.get(0);
            return fields.field(table, table.column(table.scope().resolve(path)), path);
        }
        if (!tables.isEmpty()) {
            return null;
        }
        List<FromSource> open =
                sources.stream().filter(source -> source.star() != null).toList();
        boolean isQualified = sources.stream().anyMatch(source -> source.isNamed(path.root()));
        if (open.size() == 1 && !isQualified) {
            resolved.add(Owner.THIS);
            return rare(open.get(0), path.root(), path, 0);
        }
        return outer == null ? null : ofOuter(outer.assume(path), path);
    }

    /** The first name that means something of the query around, or null. */
    @Nullable
    PathExpression correlation() {
        return correlation;
    }

    /** A scalar over fields of the query around as one over fields of this one. */
    private @Nullable Scalar ofOuter(@Nullable Scalar scalar, PathExpression path) {
        if (scalar instanceof Scalar.Column column && outer != null) {
            correlation = correlation == null ? path : correlation;
            resolved.add(!isQualifierAround(path) && hasDocumentTable() ? Owner.EITHER : Owner.OUTER);
            return ofOuter(outer.scope, column, path);
        } else if (scalar instanceof Scalar.Call call) {
            List<Scalar> operands = new ArrayList<>();
            for (Scalar operand : call.operands()) {
                Scalar here = ofOuter(operand, path);
                operands.add(here == null ? operand : here);
            }
            return new Scalar.Call(call.function(), operands);
        }
        return scalar;
    }

    private Scalar.Column ofOuter(RelationScope around, Scalar.Column column, Expression written) {
        around.lookup().readsFromWithin++;
        BoundField meaning = around.fields().get(column).meaning().get() instanceof BoundField.Outer further
                ? new BoundField.Outer(further.levels() + 1, further.field(), further.name())
                : new BoundField.Outer(1, column.index(), StatementFormatter.format(written));
        ColumnDescription described = new ColumnDescription("", around.type(column), null, null)
                .withMembers(around.fields().describe(column).members())
                .withOrigin(around.valueOrigin(column))
                .withForm(around.form(column));
        Scalar.Column field = fields.field(meaning, () -> meaning, described, written);
        outerPlaces.put(field, around.place(column));

        return field;
    }

    /** Binds a subquery that stands here, and sees only the names of a scope further out and of those around it. */
    <T> T seeingFrom(RelationScope innermost, Supplier<T> binder) {
        if (scope == innermost || outer == null) {
            return binder.get();
        }
        boolean wasHidden = isHidden;
        isHidden = true;
        try {
            return outer.seeingFrom(innermost, binder);
        } finally {
            isHidden = wasHidden;
        }
    }

    /** How often subqueries have named a column of this scope, or of one around it. */
    int readsFromWithin() {
        return readsFromWithin;
    }

    private boolean hasDocumentTable() {
        return sources.stream()
                .anyMatch(source -> source instanceof FromSource.OfTable table
                        && !table.scope().table().isSqlTable());
    }

    /** Binds something, and adds the owners of the names in it to a set. */
    <T> T owners(Set<Owner> owners, Supplier<T> binder) {
        Set<Owner> before = resolved;
        resolved = owners;
        T bound = binder.get();
        before.addAll(owners);
        resolved = before;
        return bound;
    }

    /** Binds an aggregate in the query around. */
    Scalar aggregateOfOuter(FunctionCall call) {
        RelationScope around = Objects.requireNonNull(outer).scope;
        return withOuterColumns(around, around.aggregate(call), call);
    }

    private Scalar withOuterColumns(RelationScope around, Scalar value, FunctionCall written) {
        if (value instanceof Scalar.Call call) {
            return new Scalar.Call(
                    call.function(),
                    call.operands().stream()
                            .map(operand -> withOuterColumns(around, operand, written))
                            .toList());
        }
        return value instanceof Scalar.Column column ? ofOuter(around, column, written) : value;
    }

    private QueryException ambiguous(PathExpression path, List<FromSource> owners) {
        return new QueryException(
                QueryErrorCode.AMBIGUOUS_NAME,
                path.root().text() + " can mean "
                        + owners.stream()
                                .map(owner ->
                                        owner.name().text() + "." + path.root().text())
                                .collect(Collectors.joining(" or "))
                        + "; write the one that is meant",
                path.position());
    }

    private QueryException unknown(PathExpression path) {
        boolean isQualified = sources.stream().anyMatch(source -> source.isNamed(path.root()));
        if (StatementNames.isDotted(path) && !knows(path.root())) {
            names.refuseQualifier(
                    sources.stream()
                            .filter(FromSource.OfTable.class::isInstance)
                            .map(source -> ((FromSource.OfTable) source).scope().table())
                            .toList(),
                    path.root());
        }
        String name =
                isQualified ? StatementFormatter.format(path) : path.root().text();
        long tables =
                sources.stream().filter(FromSource.OfTable.class::isInstance).count();
        String where = tables > 1 && !isQualified
                ? "; say whose attribute it is: " + sources.get(0).name().text() + "." + name
                : sources.isEmpty() ? ", because no table is read" : "";
        return new QueryException(
                QueryErrorCode.UNKNOWN_COLUMN, "there is no column " + name + " here" + where, path.position());
    }

    @Nullable
    SqlTable tableCalled(Identifier name) {
        return visible().anyMatch(source -> source.knownType(name).isPresent()) ? null : tableOfStar(name);
    }

    @Nullable
    SqlTable tableOfStar(Identifier name) {
        return nearest(name).orElse(null) instanceof FromSource.OfTable table
                ? table.scope().table()
                : null;
    }

    /** The place in a document that a field has in the query around. */
    DocumentPlace outerPlace(Scalar field) {
        return outerPlaces.getOrDefault(field, DocumentPlace.UNKNOWN);
    }
}
