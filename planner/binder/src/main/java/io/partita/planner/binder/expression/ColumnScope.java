package io.partita.planner.binder.expression;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.system.StoredNames;
import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.binder.context.ParameterSlots;
import io.partita.planner.binder.scope.KeyType;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.syntax.PathSteps;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.names.NameClash;
import io.partita.planner.catalog.names.StatementNames;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names in a CHECK, in an index or after USING: the declared columns of one table, and nothing else. */
public record ColumnScope(String tableName, List<Column> columns, Predicate<String> ofInstants) implements Scope {
    /** For expressions that do not depend on which columns hold only instants. */
    public ColumnScope(String tableName, List<Column> columns) {
        this(tableName, columns, column -> false);
    }

    /** A binder for the stored text of a rule. */
    public ExpressionBinder binder(String text, SqlCatalog catalog) {
        return new ExpressionBinder(
                new Binding(
                                RuleText.SELECT + text,
                                catalog,
                                SessionOptions.DEFAULT,
                                new ParameterSlots(),
                                Literals.FIXED)
                        .ofStoredText(),
                this);
    }

    /** The column that a name means: exactly or, if it is not quoted, without case. */
    public Optional<Column> find(Identifier name) {
        return column(name.text())
                .or(() -> columns.stream()
                        .filter(column -> !name.quoted() && column.name().equalsIgnoreCase(name.text()))
                        .findFirst());
    }

    /**
     * The exact name of a column.
     *
     * @throws QueryException UNKNOWN_COLUMN
     */
    public String name(Identifier name) {
        return find(name)
                .map(Column::name)
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.UNKNOWN_COLUMN,
                        "table " + tableName + " declares no column " + name.text() + "; declare it with ADD COLUMN",
                        name.position()));
    }

    /** Returns an expression without the name of the table before its columns. A column of that name that can have members keeps its paths. */
    public Expression unqualified(Expression expression) {
        if (qualified(expression).findAny().isEmpty()) {
            return expression;
        }
        StringBuilder text = new StringBuilder(StatementFormatter.format(expression));
        qualified(RuleText.parse(text.toString()))
                .map(Identifier::position)
                .sorted(Comparator.comparingInt(table -> -table.offset()))
                .forEach(table -> {
                    int begin = table.offset() - RuleText.SELECT.length();
                    text.delete(begin, begin + table.length() + ".".length());
                });
        return RuleText.parse(text.toString());
    }

    private Stream<Identifier> qualified(Expression expression) {
        return expression instanceof Expression.PathExpression path
                        && StatementNames.isDotted(path)
                        && path.root().text().equalsIgnoreCase(StoredNames.shown(tableName))
                        && find(path.root())
                                .filter(column -> NameClash.mayHaveMembers(column.type()))
                                .isEmpty()
                ? Stream.of(path.root())
                : Operands.of(expression).stream().flatMap(this::qualified);
    }

    public Optional<Column> column(@Nullable String name) {
        return columns.stream().filter(column -> column.name().equals(name)).findFirst();
    }

    @Override
    public Scalar resolve(Expression.PathExpression expression) {
        return new Scalar.Attribute(new Path(name(expression.root()), PathSteps.steps(expression.steps())));
    }

    @Override
    public boolean knows(Identifier name) {
        return find(name).isPresent();
    }

    @Override
    public SqlType type(Scalar leaf) {
        return column(attribute(leaf)).map(Column::type).orElse(SqlType.ANY);
    }

    @Override
    public @Nullable String declaredType(Scalar scalar) {
        return column(attribute(scalar)).map(Column::declaredType).orElse(null);
    }

    @Override
    public boolean holdsInstants(Scalar scalar) {
        return column(attribute(scalar)).map(Column::name).filter(ofInstants).isPresent();
    }

    @Override
    public ValueForm form(Scalar leaf) {
        return column(attribute(leaf)).map(Column::form).orElse(ValueForm.NONE);
    }

    @Override
    public @Nullable KeyType keyType(Scalar scalar) {
        return null;
    }

    @Override
    public @Nullable String attribute(Scalar scalar) {
        return scalar instanceof Scalar.Attribute attribute && attribute.path().isTopLevel()
                ? attribute.path().attribute()
                : null;
    }

    @Override
    public @Nullable String table(Scalar scalar) {
        return null;
    }

    @Override
    public Scalar subquery(Expression expression) {
        throw BindingRefusals.invalid(
                "this expression reads one row, and cannot have a subquery", expression.position());
    }

    @Override
    public boolean hasOnlySqlTables() {
        return true;
    }
}
