package io.partita.planner.binder.scope;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A scope that adds names to another one, and leaves everything else to it. */
public abstract class ForwardingScope implements Scope {
    private final Scope scope;

    protected ForwardingScope(Scope scope) {
        this.scope = scope;
    }

    @Override
    public Scalar resolve(PathExpression expression) {
        return scope.resolve(expression);
    }

    @Override
    public boolean knows(Identifier name) {
        return scope.knows(name);
    }

    @Override
    public boolean hasColumn(Identifier qualifier, Identifier column) {
        return scope.hasColumn(qualifier, column);
    }

    @Override
    public Scalar stepInto(Scalar base, List<PathStep> steps) {
        return scope.stepInto(base, steps);
    }

    @Override
    public SqlType type(Scalar leaf) {
        return scope.type(leaf);
    }

    @Override
    public ValueForm form(Scalar leaf) {
        return scope.form(leaf);
    }

    @Override
    public ValueOrigin valueOrigin(Scalar leaf) {
        return scope.valueOrigin(leaf);
    }

    @Override
    public @Nullable KeyType keyType(Scalar scalar) {
        return scope.keyType(scalar);
    }

    @Override
    public @Nullable NestedPath nestedPath(Scalar scalar) {
        return scope.nestedPath(scalar);
    }

    @Override
    public @Nullable String table(Scalar scalar) {
        return scope.table(scalar);
    }

    @Override
    public @Nullable String attribute(Scalar scalar) {
        return scope.attribute(scalar);
    }

    @Override
    public @Nullable Expression written(Scalar.Column column) {
        return scope.written(column);
    }

    @Override
    public Scalar aggregate(FunctionCall call) {
        return scope.aggregate(call);
    }

    @Override
    public Scalar subquery(Expression expression) {
        return scope.subquery(expression);
    }

    @Override
    public @Nullable SqlTable tableCalled(Identifier name) {
        return scope.tableCalled(name);
    }

    @Override
    public Scalar wholeItem(PathExpression name) {
        return scope.wholeItem(name);
    }

    @Override
    public @Nullable SqlTable tableOfStar(Identifier name) {
        return scope.tableOfStar(name);
    }

    @Override
    public Scalar.@Nullable Call row(PathExpression name) {
        return scope.row(name);
    }

    @Override
    public boolean isRow(Identifier name) {
        return scope.isRow(name);
    }

    @Override
    public @Nullable Scalar presence(PathExpression name) {
        return scope.presence(name);
    }

    @Override
    public DocumentPlace place(Scalar leaf) {
        return scope.place(leaf);
    }

    @Override
    public boolean hasOnlySqlTables() {
        return scope.hasOnlySqlTables();
    }
}
