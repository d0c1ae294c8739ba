package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.scope.ForwardingScope;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.syntax.PathSteps;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Lets the aliases of a SELECT stand in an expression, where the scope has no column of their name. */
final class AliasScope extends ForwardingScope {
    private final Binding binding;
    private final Predicate<Identifier> isColumn;
    private final List<SelectListBinder.Item> outputs;

    AliasScope(Binding binding, Scope scope, Predicate<Identifier> isColumn, List<SelectListBinder.Item> outputs) {
        super(scope);
        this.binding = binding;
        this.isColumn = isColumn;
        this.outputs = outputs;
    }

    /** The output with this alias. */
    Optional<Scalar> aliased(Identifier name) {
        return item(name).map(SelectListBinder.Item::scalar);
    }

    private Optional<SelectListBinder.Item> item(Identifier name) {
        return outputs.stream()
                .filter(output -> output.alias()
                        .filter(alias -> FromSource.matches(alias, name))
                        .isPresent())
                .findFirst();
    }

    @Override
    public Scalar resolve(PathExpression path) {
        SelectListBinder.Item output = item(path.root()).orElse(null);
        if (output == null || isColumn.test(path.root())) {
            return super.resolve(path);
        }
        binding.names().checkDot(output.column(), path, binding.catalog()::table);
        return path.steps().isEmpty() ? output.scalar() : PathSteps.stepInto(output.scalar(), path.steps());
    }
}
