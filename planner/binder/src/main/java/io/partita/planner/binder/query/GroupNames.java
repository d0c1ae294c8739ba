package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The names of {@code GROUP BY key AS name GROUP AS rows}. */
record GroupNames(RelationScope scope, ExpressionBinder expressions) {
    /** Puts the names into the scope, and returns the items without them. */
    List<Query.GroupItem> declare(List<Query.GroupItem> items) {
        List<Query.GroupItem> keys = new ArrayList<>();
        for (Query.GroupItem item : items) {
            if (item instanceof Query.NamedKey named) {
                if (named.key() instanceof Expression.NumberLiteral) {
                    throw BindingRefusals.invalid(
                            "the number of an item takes no name; write its expression", named.position());
                }
                Scalar key = expressions.bind(named.key());
                scope.lookup().nameOfGroup(named.name(), () -> key);
                keys.add(new Query.GroupKeys(List.of(named.key()), named.position()));
            } else if (item instanceof Query.GroupAs group) {
                // Only a statement that uses the name collects the rows.
                scope.lookup().nameOfGroup(group.name(), () -> expressions.bind(rows(group.position())));
            } else {
                keys.add(item);
            }
        }
        return keys;
    }

    /** A list with one map for each row, which has the names of FROM. */
    private Expression rows(Position at) {
        List<Expression.MapEntry> row = scope.sources().stream()
                .flatMap(GroupNames::variables)
                .filter(name -> !name.text().isEmpty())
                .map(name -> new Expression.MapEntry(name.text(), path(name), at))
                .toList();
        return Expression.FunctionCall.of(
                new Identifier("ARRAY_AGG", false, at), List.of(new Expression.MapLiteral(row, at)), at);
    }

    private static Stream<Identifier> variables(FromSource source) {
        return source instanceof FromSource.OfValues
                ? source.all().stream()
                        .map(column -> new Identifier(
                                source.describe(column).label(),
                                true,
                                source.name().position()))
                : Stream.of(source.name());
    }

    /** What a star stands for after GROUP BY has given names: the keys and the rows. Empty if it has given none. */
    static List<Expression> ofStar(List<Query.GroupItem> items) {
        if (items.stream().noneMatch(item -> item instanceof Query.NamedKey || item instanceof Query.GroupAs)) {
            return List.of();
        }
        List<Expression> columns = new ArrayList<>();
        for (Query.GroupItem item : items) {
            if (item instanceof Query.NamedKey named) {
                columns.add(path(named.name()));
            } else if (item instanceof Query.GroupAs group) {
                columns.add(path(group.name()));
            } else if (item instanceof Query.GroupKeys keys) {
                columns.addAll(keys.keys());
            } else {
                throw BindingRefusals.invalid(
                        "* cannot stand for the keys of grouping sets; name the columns", item.position());
            }
        }
        return columns;
    }

    private static Expression path(Identifier name) {
        return new Expression.PathExpression(name, List.of(), name.position());
    }
}
