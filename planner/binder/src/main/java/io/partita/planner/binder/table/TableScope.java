package io.partita.planner.binder.table;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.system.StoredNames;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.expression.ScalarTypes;
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.binder.scope.KeyType;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.binder.syntax.PathSteps;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.catalog.names.StatementNames;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.function.RowIdentity;
import io.partita.planner.values.implicit.TypedColumn;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The names of one table in a statement.
 *
 * <p>A name is the alias of the table or, without one, its name, if something stands behind it; otherwise it is an
 * attribute. {@link StatementNames} says which.
 *
 * <p>Of a view of the table the names are those of its columns, and stand for what the view makes them of.
 */
public final class TableScope implements Scope {
    private final StatementNames names;
    private final SqlTable table;
    private final @Nullable Identifier alias;

    private final @Nullable ViewOutputs view;
    private final boolean hasSystemColumns;

    public TableScope(Binding binding, SqlTable table, @Nullable Identifier alias) {
        this(binding, table, alias, null);
    }

    /**
     * The names of a view.
     *
     * @param view of the items of the table, or null for the table itself
     */
    public TableScope(Binding binding, SqlTable table, @Nullable Identifier alias, @Nullable ViewOutputs view) {
        this.names = binding.names();
        this.table = table;
        this.alias = alias;

        this.view = view;
        this.hasSystemColumns = table.isSqlTable()
                && (binding.has(Meaning.DECLARED_NAMES)
                        || TableTraits.CLOSED.equals(table.definition().tags().get(TableTraits.COLUMNS_TAG)));
        names.noteTable(table);
    }

    /** The columns of the view that stands for the table, or null. */
    public @Nullable ViewOutputs view() {
        return view;
    }

    public SqlTable table() {
        return table;
    }

    /** What the statement calls the table, or null if it has no alias. */
    public @Nullable String alias() {
        return alias == null ? null : alias.text();
    }

    /** The path of a column after the name of its table, which no other table of the statement can hide. */
    public PathExpression qualified(Identifier column) {
        Position at = column.position();
        return new PathExpression(
                alias != null
                        ? alias
                        : new Identifier(view != null ? view.view() : StoredNames.shown(table.name()), true, at),
                List.of(new NameStep(column, Position.NONE)),
                at);
    }

    /** Whether the name stands for the table: its alias or, without one, its own name. */
    public boolean isTable(Identifier name) {
        String own = alias != null ? alias.text() : view != null ? view.view() : StoredNames.shown(table.name());
        return name.text().equals(own)
                || (alias == null && view == null && name.text().equals(table.name()))
                || (!name.quoted()
                        && (alias == null || !alias.quoted())
                        && name.text().equalsIgnoreCase(own));
    }

    /** The attribute, the path, or the whole item that a path expression means. */
    @Override
    public Scalar resolve(PathExpression expression) {
        return resolve(expression, Use.READ);
    }

    public Scalar resolve(PathExpression expression, Use use) {
        if (view != null) {
            return resolve(expression, view, use);
        }
        List<PathStep> steps = expression.steps();
        if (use == Use.READ && isRowIdentity(expression)) {
            return RowIdentity.of(table.primaryKey().isEmpty() ? List.of(PackedKey.ROW_ID) : table.primaryKey());
        } else if (beginsWithTable(expression)) {
            if (!steps.isEmpty() && steps.get(0) instanceof NameStep first) {
                if (use == Use.READ) {
                    names.checkSecondDot(table, first.name(), expression);
                }
                Path path = new Path(attribute(first.name(), use), PathSteps.steps(steps.subList(1, steps.size())));
                return new Scalar.Attribute(names.use(table, path, steps, expression.position(), use));
            }
            if (steps.isEmpty() && alias != null && !hidesTable(expression.root())) {
                return new Scalar.WholeItem();
            }
        }
        if (use == Use.READ) {
            names.checkDot(table, expression);
        }
        Path path = new Path(names.use(List.of(table), expression, use), PathSteps.steps(steps));
        return new Scalar.Attribute(names.use(table, path, steps, expression.position(), use));
    }

    private boolean isRowIdentity(PathExpression path) {
        return path.steps().isEmpty()
                ? isRowIdentity(path.root())
                : path.steps().size() == 1
                        && isTable(path.root())
                        && path.steps().get(0) instanceof NameStep step
                        && isRowIdentity(step.name());
    }

    /** Where a table takes undeclared attributes, {@code ctid} stays the name of one. */
    private boolean isRowIdentity(Identifier name) {
        return name.text().equalsIgnoreCase(RowIdentity.COLUMN)
                && hasSystemColumns
                && table.columns().stream().noneMatch(column -> column.name().equalsIgnoreCase(name.text()));
    }

    /** Before an arrow, a column hides a table of the same name. */
    private boolean beginsWithTable(PathExpression path) {
        return isTable(path.root()) && !(path.beginsWithArrow() && hasColumn(path.root()));
    }

    /** Whether a bare name of the table means an attribute. Only a declared column hides an alias. */
    private boolean hidesTable(Identifier name) {
        return (isOwnName(name) ? names.find(table, name) : column(name.text())).isPresent();
    }

    /** Whether a name is the one that the table has without an alias. */
    public boolean isOwnName(Identifier name) {
        return name.text().equalsIgnoreCase(StoredNames.shown(table.name()));
    }

    /** A column of the view, what lies in one, or all of them as a map. */
    private Scalar resolve(PathExpression expression, ViewOutputs columns, Use use) {
        List<PathStep> steps = expression.steps();
        if (beginsWithTable(expression)) {
            if (!steps.isEmpty() && steps.get(0) instanceof NameStep first) {
                return member(
                        columns.scalars().get(columns.get(first.name())),
                        steps.subList(1, steps.size()),
                        expression,
                        use);
            } else if (steps.isEmpty()
                    && alias != null
                    && columns.find(expression.root()).isEmpty()) {
                return columns.row();
            }
        }
        int column = columns.get(expression.root());
        names.checkDot(columns.columns().get(column), expression, name -> table);
        return member(columns.scalars().get(column), steps, expression, use);
    }

    /** What lies in a column of the view. Its names are checked as those in a table are. */
    private Scalar member(Scalar column, List<PathStep> steps, PathExpression written, Use use) {
        Scalar member = within(used(column, use), steps);
        if (!steps.isEmpty() && member instanceof Scalar.Attribute attribute) {
            names.use(table, attribute.path(), steps, written.position(), use);
        }
        return member;
    }

    /** Records the use of a column of the view, and returns it. */
    public Scalar used(Scalar column, Use use) {
        AttributePaths.of(List.of(column)).attributes().forEach(attribute -> names.useInView(table, attribute, use));
        return column;
    }

    /** What a column of the view, or what lies in it, is called. */
    public String label(PathExpression expression) {
        return viewColumn(expression).map(ColumnDescription::label).orElseGet(() -> ColumnLabels.of(expression));
    }

    /** The column of the view that an expression names as a whole. */
    public Optional<ColumnDescription> viewColumn(PathExpression expression) {
        List<PathStep> steps = expression.steps();
        boolean isQualified = beginsWithTable(expression) && !steps.isEmpty();
        Identifier column = isQualified && steps.get(0) instanceof NameStep first ? first.name() : expression.root();
        boolean isColumn = steps.size() == (isQualified ? 1 : 0);
        return isColumn && view != null && view.find(column).isPresent()
                ? Optional.of(view.columns().get(view.get(column)))
                : Optional.empty();
    }

    private static Scalar within(Scalar column, List<PathStep> steps) {
        if (steps.isEmpty()) {
            return column;
        } else if (column instanceof Scalar.Attribute attribute) {
            List<Path.Step> path = new ArrayList<>(attribute.path().steps());
            path.addAll(PathSteps.steps(steps));
            return new Scalar.Attribute(new Path(attribute.path().attribute(), path));
        }
        return PathSteps.stepInto(column, steps);
    }

    /** The attribute that the statement reads by this name. */
    public String attribute(Identifier name) {
        return attribute(name, Use.READ);
    }

    public String attribute(Identifier name, Use use) {
        return table.entity() != null && Entity.isPiece(name.text()) ? name.text() : names.use(table, name, use);
    }

    /** The attribute of an item that the statement stores whole. */
    public String stored(Identifier name) {
        return table.entity() != null && Entity.isPiece(name.text()) ? name.text() : names.stored(table, name);
    }

    /** The declared column of exactly this name. */
    public Optional<Column> column(String attribute) {
        return table.column(attribute);
    }

    @Override
    public boolean knows(Identifier name) {
        return isTable(name) || hasColumn(name);
    }

    @Override
    public boolean hasColumn(Identifier qualifier, Identifier column) {
        return isTable(qualifier) && hasColumn(column);
    }

    public boolean hasColumn(Identifier name) {
        return view == null
                ? isRowIdentity(name) || names.find(table, name).isPresent()
                : view.find(name).isPresent();
    }

    @Override
    public SqlType type(Scalar leaf) {
        if (leaf instanceof Scalar.Attribute attribute && attribute.path().isTopLevel()) {
            return column(attribute.path().attribute()).map(Column::type).orElse(SqlType.ANY);
        }
        return leaf instanceof Scalar.WholeItem ? SqlType.MAP : SqlType.ANY;
    }

    @Override
    public ValueForm form(Scalar leaf) {
        return leaf instanceof Scalar.Attribute attribute
                ? table.form(attribute.path().attribute())
                : ValueForm.NONE;
    }

    @Override
    public @Nullable String declaredType(Scalar scalar) {
        return table(scalar) == null ? null : table.declaredType(attribute(scalar));
    }

    @Override
    public @Nullable KeyType keyType(Scalar scalar) {
        return scalar instanceof Scalar.Attribute attribute && attribute.path().isTopLevel()
                ? KeyType.of(table, attribute.path().attribute())
                : null;
    }

    @Override
    public @Nullable String table(Scalar scalar) {
        return table.name();
    }

    @Override
    public @Nullable String attribute(Scalar scalar) {
        return scalar instanceof Scalar.Attribute attribute && attribute.path().isTopLevel()
                ? attribute.path().attribute()
                : null;
    }

    /** The declared or sampled type of an attribute. A view may know it better than its table. */
    public SqlType shownType(String attribute) {
        int ofView = view == null
                ? -1
                : view.scalars().stream()
                        .map(TypedColumn::strip)
                        .toList()
                        .indexOf(new Scalar.Attribute(Path.of(attribute)));
        return ofView >= 0
                        && (view.columns().get(ofView).isSampled()
                                || TypedColumn.is(view.scalars().get(ofView)))
                ? view.columns().get(ofView).type()
                : names.type(table, attribute);
    }

    /** The column that a scalar over an item is, with the type that metadata shows. */
    public ColumnDescription describe(String label, Scalar scalar) {
        String attribute = attribute(scalar);
        if (attribute == null) {
            ColumnDescription computed = new ScalarTypes(this).describe(label, scalar);
            return scalar instanceof Scalar.Attribute nested
                    ? computed.at(nested.path().toString())
                    : computed;
        }
        return new ColumnDescription(
                        label,
                        shownType(attribute),
                        table.name(),
                        attribute,
                        column(attribute).isEmpty())
                .required(table.requires(attribute))
                .withForm(table.form(attribute))
                .withOrigin(table.origin());
    }

    @Override
    public @Nullable SqlTable tableCalled(Identifier name) {
        return view == null && isTable(name) && !hasColumn(name) ? table : null;
    }

    @Override
    public Scalar wholeItem(PathExpression name) {
        return new Scalar.WholeItem();
    }

    @Override
    public @Nullable SqlTable tableOfStar(Identifier name) {
        return view == null && isTable(name) ? table : null;
    }

    @Override
    public DocumentPlace place(Scalar leaf) {
        return leaf instanceof Scalar.Attribute attribute
                ? DocumentPlace.in(table, attribute.path())
                : DocumentPlace.UNKNOWN;
    }

    @Override
    public boolean hasOnlySqlTables() {
        return table.isSqlTable();
    }
}
