package io.partita.planner.bind.expression;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.system.StoredNames;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.context.BindingRefusals;
import io.partita.planner.bind.context.Literals;
import io.partita.planner.bind.context.ParameterSlots;
import io.partita.planner.model.catalog.Column;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.constraint.RuleText;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.names.NameClash;
import io.partita.planner.model.names.StatementNames;
import io.partita.planner.model.session.SessionOptions;
import io.partita.planner.model.type.SqlType;
import io.partita.planner.model.type.ValueForm;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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
                        RuleText.SELECT + text, catalog, SessionOptions.DEFAULT, new ParameterSlots(), Literals.FIXED),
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

    /** A rule takes no name of a table. If a column without members has that name too, {@code price.price} would be NULL in every row. */
    public void refuseQualified(Expression expression) {
        if (expression instanceof Expression.PathExpression path
                && StatementNames.isDotted(path)
                && path.root().text().equalsIgnoreCase(StoredNames.shown(tableName))
                && find(path.root())
                        .filter(column -> !NameClash.mayHaveMembers(column.type()))
                        .isPresent()) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_COLUMN,
                    "the column " + path.root().text()
                            + " has no members; write columns without the name of their table here",
                    path.position());
        }
        Operands.of(expression).forEach(this::refuseQualified);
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
}
