package io.partita.planner.binder.write;

import io.partita.parser.syntax.AssignedPart;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement.SetClause;
import io.partita.parser.syntax.Statement.UpdateClause;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Rewrites {@code a[1] = x, a[i] = y} as one assignment to the array or the JSON value, which may have to grow. */
record SubscriptAssignments(TableScope targets, ExpressionBinder expressions) {
    List<UpdateClause> toWholeColumns(List<? extends UpdateClause> clauses) {
        List<UpdateClause> rewritten = new ArrayList<>();
        Map<Scalar, SetClause> columns = new LinkedHashMap<>();
        for (UpdateClause clause : clauses) {
            if (!(clause instanceof SetClause set) || !collect(set, columns)) {
                rewritten.add(clause);
            }
        }
        rewritten.addAll(columns.values());
        return rewritten;
    }

    /** Adds a clause to the assignment of its column. Returns false if it has no subscripts of an array or of JSON. */
    private boolean collect(SetClause set, Map<Scalar, SetClause> columns) {
        List<PathStep> steps = set.path().steps();
        AssignedPart part = AssignedPart.of(set.value());
        int names = (int) steps.stream().takeWhile(step -> !step.isSubscript()).count();
        List<Expression> subscripts = Stream.concat(
                        steps.stream().skip(names).map(AssignedPart::subscript), part.subscripts().stream())
                .toList();
        if (subscripts.isEmpty()) {
            return false;
        }
        PathExpression path = new PathExpression(
                set.path().root(), steps.subList(0, names), set.path().position());
        Scalar column = targets.resolve(path, Use.ASSIGNED);
        boolean isJson = expressions.types().of(column) == SqlType.JSON
                && expressions.binding().has(Meaning.JSON_VALUES);
        if (!isJson && !expressions.countsFromOne(column)) {
            return false;
        } else if (part.value() instanceof Expression.MissingLiteral
                && !part.subscripts().isEmpty()) {
            throw BindingRefusals.invalid(
                    "REMOVE takes no computed subscript of an array or of JSON; use ARRAY_REMOVE or the operator -",
                    path.position());
        }
        Expression before = columns.containsKey(column)
                ? columns.get(column).value()
                : names == 0 ? targets.qualified(path.root()) : path;
        columns.put(
                column,
                new SetClause(
                        path, changed(before, new AssignedPart(subscripts, part.value()), isJson), set.position()));
        return true;
    }

    private static Expression changed(Expression before, AssignedPart part, boolean isJson) {
        List<Expression> subscripts = part.subscripts();
        if (subscripts.stream().noneMatch(Expression.RowValue.class::isInstance)) {
            return isJson
                    ? call("JSONB_PUT", List.of(before, part.value()), subscripts)
                    : call(
                            "ARRAY_SET",
                            List.of(before, subscripts.get(0), part.value()),
                            subscripts.subList(1, subscripts.size()));
        } else if (isJson || subscripts.size() > 1) {
            throw BindingRefusals.unsupported(
                    "SET takes a slice only of an array of one dimension; assign the whole value", before.position());
        }
        return call(
                "ARRAY_SET_SLICE", List.of(before, part.value()), ((Expression.RowValue) subscripts.get(0)).elements());
    }

    private static Expression call(String function, List<Expression> first, List<Expression> further) {
        Position at = first.get(0).position();
        return FunctionCall.of(
                new Identifier(function, false, at),
                Stream.concat(first.stream(), further.stream()).toList(),
                at);
    }
}
