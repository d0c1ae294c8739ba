package io.partita.planner.binder.write;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.AssignedPart;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement.RemoveClause;
import io.partita.parser.syntax.Statement.SetClause;
import io.partita.parser.syntax.Statement.UpdateClause;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.nested.EditedDocument;
import io.partita.planner.values.nested.EditedDocument.Action;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * SET and REMOVE with computed subscripts. The store takes only literal paths, so all clauses of such an attribute become one computed value of it.
 * Like every computed value, it is written only if the attribute is still as it was read.
 */
final class DocumentEdits {
    private final BiFunction<Expression.PathExpression, Use, Path> paths;
    private final Function<Expression, Scalar> values;
    private final ExpressionBinder expressions;
    private final Map<String, List<Edit>> edits = new LinkedHashMap<>();

    private record Edit(Action action, Scalar steps, Scalar value) {}

    DocumentEdits(
            BiFunction<Expression.PathExpression, Use, Path> paths,
            Function<Expression, Scalar> values,
            ExpressionBinder expressions) {
        this.paths = paths;
        this.values = values;
        this.expressions = expressions;
    }

    /** Takes the clauses of the attributes that have a computed subscript, and returns the others. */
    List<? extends UpdateClause> take(List<? extends UpdateClause> clauses) {
        for (UpdateClause clause : clauses) {
            if (!part(clause).subscripts().isEmpty()) {
                expressions.warnOfComputedSubscript(new Scalar.Attribute(path(clause)));
                edits.put(path(clause).attribute(), new ArrayList<>());
            }
        }
        if (edits.isEmpty()) {
            return clauses;
        }
        List<UpdateClause> others = new ArrayList<>();
        for (UpdateClause clause : clauses) {
            Path path = path(clause);
            if (edits.containsKey(path.attribute())
                    && !(path.isTopLevel() && part(clause).subscripts().isEmpty())) {
                edits.get(path.attribute()).add(edit(path, part(clause)));
            } else {
                others.add(clause);
            }
        }
        return others;
    }

    private Path path(UpdateClause clause) {
        return clause instanceof SetClause set
                ? paths.apply(set.path(), Use.ASSIGNED)
                : paths.apply(((RemoveClause) clause).path(), Use.REMOVED);
    }

    private static AssignedPart part(UpdateClause clause) {
        return AssignedPart.of(
                clause instanceof SetClause set ? set.value() : new Expression.MissingLiteral(clause.position()));
    }

    private Edit edit(Path path, AssignedPart part) {
        List<Scalar> steps = new ArrayList<>();
        path.steps()
                .forEach(step -> steps.add(new Scalar.Constant(
                        step instanceof Path.Name name
                                ? AttributeValue.of(name.name())
                                : AttributeValue.of(((Path.Index) step).index()))));
        for (Expression subscript : part.subscripts()) {
            if (subscript instanceof Expression.RowValue) {
                throw new QueryException(
                        QueryErrorCode.SYNTAX,
                        "only an array in the dialect postgresql has slices; assign the whole list",
                        subscript.position());
            }
            steps.add(values.apply(subscript));
        }
        return new Edit(
                part.value() instanceof Expression.MissingLiteral ? Action.REMOVE : Action.SET,
                new Scalar.Call(ScalarFunctions.LIST, steps),
                values.apply(withoutStoreFunctions(part.value())));
    }

    /** The functions that only the store has are replaced by their like in SQL. */
    private static Expression withoutStoreFunctions(Expression value) {
        if (value instanceof Expression.FunctionCall call && UpdateValueBinder.isSetFunction(call)) {
            throw BindingRefusals.invalid(
                    call.name().text() + " needs an attribute whose subscripts are all literals", call.position());
        } else if (!UpdateValueBinder.hasStoreFunctions(value)) {
            return value;
        }
        if (value instanceof Expression.Arithmetic sum) {
            return new Expression.Arithmetic(
                    sum.operator(),
                    withoutStoreFunctions(sum.left()),
                    withoutStoreFunctions(sum.right()),
                    sum.position());
        }
        Expression.FunctionCall call = (Expression.FunctionCall) value;
        String name = call.name().text().equalsIgnoreCase("LIST_APPEND") ? "ARRAY_CONCAT" : "COALESCE";
        return Expression.FunctionCall.of(
                new Identifier(name, false, call.name().position()),
                call.arguments().stream()
                        .map(DocumentEdits::withoutStoreFunctions)
                        .toList(),
                call.position());
    }

    /** The new value of each attribute that was taken. */
    Map<String, Scalar> values() {
        Map<String, Scalar> documents = new LinkedHashMap<>();
        edits.forEach((attribute, ofAttribute) -> {
            List<Scalar> operands = new ArrayList<>(List.of(new Scalar.Attribute(Path.of(attribute))));
            ofAttribute.forEach(edit -> operands.addAll(List.of(edit.steps(), edit.value())));
            documents.put(
                    attribute,
                    new Scalar.Call(
                            new EditedDocument(
                                    attribute,
                                    ofAttribute.stream().map(Edit::action).toList()),
                            operands));
        });
        return documents;
    }
}
