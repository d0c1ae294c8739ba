package io.partita.planner.binder.syntax;

import io.partita.engine.api.expression.Path;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import java.util.Optional;

/** The label of a column without an alias. */
public final class ColumnLabels {

    private ColumnLabels() {}

    /** The alias of an item as the dialect reads it. */
    public static Optional<Identifier> alias(Query.Output output, SessionOptions.Dialect dialect) {
        return dialect.has(Meaning.POSTGRESQL_NAMES)
                ? PostgresqlLabels.alias(output)
                : output.alias().or(() -> ofVariable(output.expression()));
    }

    private static Optional<Identifier> ofVariable(Expression item) {
        Expression value = item instanceof Expression.Cast cast ? cast.operand() : item;
        return value instanceof Expression.Parameter parameter
                        && !parameter.declared().name().isEmpty()
                ? Optional.of(new Identifier(parameter.declared().name(), false, item.position()))
                : Optional.empty();
    }

    /** The label of a column of VALUES, counted from 1. */
    public static String ofValues(int number, SessionOptions.Dialect dialect) {
        return (dialect.has(Meaning.POSTGRESQL_NAMES) ? "column" : "_") + number;
    }

    /** {@code m.k[0]} is called {@code k[0]}. */
    public static String of(Path path) {
        StringBuilder name = new StringBuilder(path.attribute());
        for (Path.Step step : path.steps()) {
            if (step instanceof Path.Name next) {
                name.setLength(0);
                name.append(next.name());
            } else {
                name.append(step);
            }
        }
        return name.toString();
    }

    public static String of(PathExpression path) {
        return of(new Path(path.root().text(), PathSteps.steps(path.steps())));
    }
}
