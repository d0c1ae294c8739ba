package io.partita.parser.internal.statement;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The small queries that short forms of the language stand for. */
final class ImpliedQueries {
    private ImpliedQueries() {}

    /** {@code SELECT columns FROM relation}, or {@code SELECT *} if there are none. */
    static Query columns(List<Identifier> columns, Relation from) {
        List<Query.SelectItem> items = columns.isEmpty()
                ? List.of(new Query.AllColumns(Optional.empty(), from.position()))
                : columns.stream()
                        .<Query.SelectItem>map(
                                name -> new Query.Output(column(name), Optional.empty(), name.position()))
                        .toList();
        return Query.of(Query.Select.of(items, from, Optional.empty()));
    }

    /** {@code SELECT value AS label}. */
    static Query value(Expression value, Optional<Identifier> label) {
        return Query.of(new Query.Select(
                List.of(),
                false,
                List.of(new Query.Output(value, label, value.position())),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                value.position()));
    }

    static Expression column(Identifier name) {
        return new Expression.PathExpression(name, List.of(), name.position());
    }

    static Relation table(Identifier name) {
        return new Relation.TableReference(name, Optional.empty(), Optional.empty(), name.position());
    }

    /** One scalar subquery for each of the first columns of a query. */
    static List<Expression> values(Query row, int width) {
        Position at = row.position();
        List<Identifier> names = IntStream.rangeClosed(1, width)
                .mapToObj(number -> new Identifier("value " + number, true, at))
                .toList();
        Relation from = new Relation.Derived(row, Optional.of(new Identifier("assigned row", true, at)), names, at);
        return names.stream()
                .<Expression>map(name -> new Expression.ScalarSubquery(columns(List.of(name), from), at))
                .toList();
    }
}
