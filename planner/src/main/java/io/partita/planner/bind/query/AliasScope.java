package io.partita.planner.bind.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.bind.expression.KeyType;
import io.partita.planner.bind.expression.PathSteps;
import io.partita.planner.bind.expression.Scope;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.type.SqlType;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Lets the aliases of a SELECT stand in an expression, where the scope has no column of their name. */
record AliasScope(Scope scope, Predicate<Identifier> isColumn, List<SelectListBinder.Item> outputs) implements Scope {
    /** The output with this alias. */
    Optional<Scalar> aliased(Identifier name) {
        return outputs.stream()
                .filter(output -> output.alias()
                        .filter(alias -> FromSource.matches(alias, name))
                        .isPresent())
                .map(SelectListBinder.Item::scalar)
                .findFirst();
    }

    @Override
    public Scalar resolve(PathExpression path) {
        return aliased(path.root())
                .filter(output -> !isColumn.test(path.root()))
                .map(output -> path.steps().isEmpty() ? output : PathSteps.stepInto(output, path.steps()))
                .orElseGet(() -> scope.resolve(path));
    }

    @Override
    public SqlType type(Scalar leaf) {
        return scope.type(leaf);
    }

    @Override
    public @Nullable KeyType keyType(Scalar scalar) {
        return scope.keyType(scalar);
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
    public Scalar aggregate(FunctionCall call) {
        return scope.aggregate(call);
    }

    @Override
    public Scalar subquery(Expression expression) {
        return scope.subquery(expression);
    }

    @Override
    public @Nullable Expression written(Scalar.Column column) {
        return scope.written(column);
    }
}
