package io.partita.planner.bind.definition;

import io.partita.engine.api.expression.Path;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.bind.expression.KeyType;
import io.partita.planner.bind.expression.PathSteps;
import io.partita.planner.bind.expression.Scope;
import io.partita.planner.model.catalog.Column;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.type.SqlType;
import io.partita.planner.model.type.ValueForm;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The names in a CHECK, in an index or after USING: the declared columns of one table, and nothing else. */
record ColumnScope(String tableName, List<Column> columns, Predicate<String> ofInstants) implements Scope {
    /** For expressions that do not depend on which columns hold only instants. */
    ColumnScope(String tableName, List<Column> columns) {
        this(tableName, columns, column -> false);
    }

    /** @throws QueryException UNKNOWN_COLUMN */
    String name(Identifier name) {
        return new KnownAttributeTypes(() -> columns)
                .find(name)
                .map(Column::name)
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.UNKNOWN_COLUMN,
                        "table " + tableName + " declares no column " + name.text() + "; declare it with ADD COLUMN",
                        name.position()));
    }

    Optional<Column> column(@Nullable String name) {
        return columns.stream().filter(column -> column.name().equals(name)).findFirst();
    }

    @Override
    public Scalar resolve(Expression.PathExpression expression) {
        return new Scalar.Attribute(new Path(name(expression.root()), PathSteps.steps(expression.steps())));
    }

    @Override
    public boolean knows(Identifier name) {
        return new KnownAttributeTypes(() -> columns).find(name).isPresent();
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
        return column(attribute(leaf))
                .map(column -> ValueForm.of(column.type(), column.declaredType()))
                .orElse(ValueForm.NONE);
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
        throw Refusal.invalid("this expression reads one row, and cannot have a subquery", expression.position());
    }
}
