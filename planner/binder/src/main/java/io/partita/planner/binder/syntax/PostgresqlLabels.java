package io.partita.planner.binder.syntax;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The labels that PostgreSQL gives the items of a SELECT. */
public final class PostgresqlLabels {
    public static final String UNNAMED = "?column?";

    private PostgresqlLabels() {}

    /** The alias that an item has or implies. A column implies none: it is called as its table spells it. */
    public static Optional<Identifier> alias(Query.Output output) {
        Expression expression = output.expression();
        if (output.alias().isPresent() || (expression instanceof Expression.PathExpression path && isColumn(path))) {
            return output.alias().map(Identifier::folded);
        }
        return Optional.of(
                new Identifier(name(expression).orElseGet(() -> kind(expression)), false, output.position()));
    }

    private static boolean isColumn(Expression.PathExpression path) {
        return path.steps().stream().allMatch(step -> step instanceof Expression.NameStep name && !name.isSubscript())
                && !hasArrow(path);
    }

    private static boolean hasArrow(Expression.PathExpression path) {
        return path.steps().stream()
                .anyMatch(step -> step instanceof Expression.IndexStep
                        ? !step.isSubscript()
                        : new Expression.PathExpression(path.root(), List.of(step), path.position()).beginsWithArrow());
    }

    /** The name of a column or function, which shows through a cast or a CASE around it. */
    private static Optional<String> name(Expression expression) {
        if (expression instanceof Expression.PathExpression path && !hasArrow(path)) {
            Identifier last = path.root();
            for (Expression.PathStep step : path.steps()) {
                if (step instanceof Expression.NameStep member && !member.isSubscript()) {
                    last = member.name();
                }
            }
            return Optional.of(last.folded().text());
        } else if (expression instanceof Expression.Parameter parameter) {
            return Optional.of(parameter.declared().name()).filter(name -> !name.isEmpty());
        } else if (expression instanceof Expression.FunctionCall call) {
            return function(call);
        } else if (expression instanceof Expression.Cast cast) {
            // The parser makes a cast of LOCALTIMESTAMP.
            return cast.operand() instanceof Expression.CurrentTime now
                            && now.position().equals(cast.position())
                    ? Optional.of("localtimestamp")
                    : name(cast.operand());
        } else if (expression instanceof Expression.Case choice) {
            return choice.otherwise().flatMap(PostgresqlLabels::name);
        } else if (expression instanceof Expression.ScalarSubquery subquery
                && subquery.query().body() instanceof Query.Select select
                && !select.items().isEmpty()
                && select.items().get(0) instanceof Query.Output first) {
            return alias(first).map(Identifier::text).or(() -> name(first.expression()));
        } else if (expression instanceof Expression.Trim trim) {
            return Optional.of(
                    switch (trim.side()) {
                        case BOTH -> "btrim";
                        case LEADING -> "ltrim";
                        case TRAILING -> "rtrim";
                    });
        } else if (expression instanceof Expression.CurrentTime now) {
            return Optional.of("current_" + now.kind().name().toLowerCase(Locale.ROOT));
        } else if (expression instanceof Expression.Extract) {
            return Optional.of("extract");
        } else if (expression instanceof Expression.Exists) {
            return Optional.of("exists");
        }
        return expression instanceof Expression.ListLiteral ? Optional.of("array") : Optional.empty();
    }

    /** The parser makes calls of some operators. The name of such a call does not stand at its beginning. */
    private static Optional<String> function(Expression.FunctionCall call) {
        Identifier name = call.name();
        if (name.text().equals("AT_TIME_ZONE")) {
            return Optional.of("timezone");
        }
        boolean isOperator = !call.arguments().isEmpty()
                && call.arguments().get(0).position().offset()
                        <= name.position().offset();
        return isOperator ? Optional.empty() : Optional.of(name.folded().text());
    }

    private static String kind(Expression expression) {
        // The parser makes a cast of ->>, whose type has no place of its own.
        if (expression instanceof Expression.Cast cast
                && !cast.type().position().equals(cast.position())) {
            String name = cast.type().name().replace("[]", "");
            SqlType type = TypeNames.ofCast(name);
            return type == null
                    ? cast.type()
                            .element()
                            .orElse(cast.type())
                            .identifier()
                            .folded()
                            .text()
                    : PostgresqlType.shortName(type, name);
        } else if (expression instanceof Expression.TemporalLiteral time) {
            return time.kind().name().toLowerCase(Locale.ROOT);
        } else if (expression instanceof Expression.IntervalLiteral) {
            return "interval";
        }
        return expression instanceof Expression.Case ? "case" : UNNAMED;
    }
}
