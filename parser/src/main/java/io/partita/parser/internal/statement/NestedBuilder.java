package io.partita.parser.internal.statement;

import io.partita.parser.syntax.AssignedPart;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.NestedForm;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Wildcards, maps with computed names and PIVOT, as the calls of {@link NestedForm}. */
final class NestedBuilder {
    private NestedBuilder() {}

    /** Whether further steps apply to each value of a path. In parentheses, which make it begin later, the path is a list like any other. */
    static boolean hasWildcard(Expression base, Position whole) {
        NestedForm form = NestedForm.of(base);
        return form != null
                && form != NestedForm.MAP_OF_ENTRIES
                && base.position().offset() == whole.offset();
    }

    static Expression wildcard(Expression base, boolean isOfElements, Position position) {
        Expression reached =
                hasWildcard(base, position) ? base : new Expression.ListLiteral(List.of(base), base.position());
        return (isOfElements ? NestedForm.EACH_ELEMENT : NestedForm.EACH_MEMBER).call(List.of(reached), position);
    }

    static Expression intoEach(
            Expression reached, List<Expression> computed, List<Expression.PathStep> steps, Position position) {
        List<Expression> arguments = new ArrayList<>(List.of(reached));
        arguments.addAll(computed);
        steps.forEach(step -> arguments.add(AssignedPart.subscript(step)));
        return arguments.size() == 1 ? reached : NestedForm.EACH_STEP.call(arguments, position);
    }

    /** The two parts keep the order of the text, because parameters are numbered by it. */
    static Expression entry(Expression name, Expression value) {
        return new Expression.MapLiteral(
                Stream.of(
                                new Expression.MapEntry(NestedForm.NAME, name, name.position()),
                                new Expression.MapEntry(NestedForm.VALUE, value, value.position()))
                        .sorted(Comparator.comparingInt(part -> part.position().offset()))
                        .toList(),
                name.position());
    }

    /** A query whose only value is the map of the entries that another query gives. */
    static Query.Select pivot(Query entries) {
        Position at = entries.position();
        Expression list = Expression.FunctionCall.of(
                new Identifier("ARRAY", false, at), List.of(new Expression.ScalarSubquery(entries, at)), at);
        return new Query.Select(
                List.of(),
                false,
                onlyItem(NestedForm.MAP_OF_ENTRIES.call(List.of(list), at)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                at);
    }

    static List<Query.SelectItem> onlyItem(Expression value) {
        return List.of(new Query.Output(
                value, Optional.of(new Identifier("pivot", true, value.position())), value.position()));
    }
}
