package io.partita.planner.bind.query;

import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.bind.expression.ForwardingScope;
import io.partita.planner.bind.expression.PathSteps;
import io.partita.planner.bind.expression.Scope;
import io.partita.planner.model.expression.Scalar;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Lets the aliases of a SELECT stand in an expression, where the scope has no column of their name. */
final class AliasScope extends ForwardingScope {
    private final Predicate<Identifier> isColumn;
    private final List<SelectListBinder.Item> outputs;

    AliasScope(Scope scope, Predicate<Identifier> isColumn, List<SelectListBinder.Item> outputs) {
        super(scope);
        this.isColumn = isColumn;
        this.outputs = outputs;
    }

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
                .orElseGet(() -> super.resolve(path));
    }
}
