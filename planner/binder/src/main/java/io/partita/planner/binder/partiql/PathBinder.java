package io.partita.planner.binder.partiql;

import io.partita.engine.api.expression.Path;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import java.util.ArrayList;
import java.util.List;

/** Document paths. The first name of a path is always an attribute: statements of the dialect know no other names. */
final class PathBinder {

    private final PartiqlBinding binding;

    PathBinder(PartiqlBinding binding) {
        this.binding = binding;
    }

    /**
     * The path that is written so.
     *
     * @throws QueryException INVALID_STATEMENT if a step is not one of the dialect
     */
    Path path(Expression.PathExpression expression) {
        if (expression.steps().isEmpty()) {
            return Path.of(expression.root().text());
        }
        List<Path.Step> steps = new ArrayList<>(expression.steps().size());
        for (Expression.PathStep step : expression.steps()) {
            steps.add(step(step));
        }
        return new Path(expression.root().text(), steps);
    }

    private Path.Step step(Expression.PathStep step) {
        if (step instanceof Expression.IndexStep index) {
            return new Path.Index(index.index());
        } else if (step instanceof Expression.NameStep name) {
            if (binding.text().at(name.position()).startsWith("[")) {
                binding.extension(
                        () -> PartiqlRefusals.pathComponent(name.name().position()));
            }
            return new Path.Name(name(name.name()));
        }
        throw new IllegalStateException("a step without a meaning: " + step);
    }

    /** Behind a dot, other than elsewhere in our language, a reserved word needs its quotes. */
    private String name(Identifier name) {
        if (!name.quoted() && PartiqlKeywords.contains(name.text())) {
            binding.extension(() -> PartiqlRefusals.malformed("Invalid path dot component"));
        }
        return name.text();
    }
}
