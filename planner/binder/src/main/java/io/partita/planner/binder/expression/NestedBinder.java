package io.partita.planner.binder.expression;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.NestedForm;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.scope.DocumentPlace;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.catalog.names.UnsampledName.Use;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.nested.MapOfEntries;
import io.partita.planner.values.nested.Wildcard;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Paths with wildcards, and maps with computed names. */
public record NestedBinder(
        ExpressionBinder expressions, @Nullable Scope scope) {
    /** Whether PartiQL takes the rows of a query for a collection of values. */
    public static boolean selectsValues(Query query) {
        if (query.body() instanceof Query.SetOperation operation) {
            return selectsValues(Query.of(operation.left()));
        }
        return query.body() instanceof Query.Nested nested
                ? selectsValues(nested.query())
                : query.body() instanceof Query.Select select && select.value().isPresent();
    }

    /** A bag that is only ranged over may have any elements, unlike a set of DynamoDB. */
    public static Expression bagAsList(Expression value) {
        return value instanceof Expression.SetLiteral bag
                ? new Expression.ListLiteral(bag.elements(), bag.position())
                : value;
    }

    Scalar bind(NestedForm form, Expression.FunctionCall call) {
        return switch (form) {
            case EACH_ELEMENT -> new Scalar.Call(Wildcard.EACH_ELEMENT, List.of(reached(call)));
            case EACH_MEMBER -> new Scalar.Call(Wildcard.EACH_MEMBER, List.of(reached(call)));
            case EACH_STEP -> steps(call);
            case MAP_OF_ENTRIES -> new Scalar.Call(MapOfEntries.MAP_OF_ENTRIES, expressions.bindAll(call.arguments()));
            case MEMBER_COLUMNS ->
                throw BindingRefusals.invalid(
                        "only SELECT makes columns of the members of a map; name each member here", call.position());
        };
    }

    private Scalar steps(Expression.FunctionCall call) {
        Scalar values = new Scalar.Call(Wildcard.EACH_STEP, expressions.bindAll(call.arguments()));
        DocumentPlace.ofElements(values, scope).checkNames(expressions.binding(), List.of(), call.position(), Use.READ);
        return values;
    }

    private Scalar reached(Expression.FunctionCall wildcard) {
        if (!(wildcard.arguments().get(0) instanceof Expression.ListLiteral first)
                || first.elements().size() != 1) {
            return expressions.bind(wildcard.arguments().get(0));
        }
        Expression written = bagAsList(first.elements().get(0));
        Scalar base = expressions.bind(written);
        // PostgreSQL's COUNT(t.*) means the row, which an outer join can make NULL.
        if (written instanceof Expression.PathExpression path
                && path.steps().isEmpty()
                && scope != null
                && (base instanceof Scalar.WholeItem
                        || scope.tableCalled(path.root()) != null
                        || (base instanceof Scalar.Call row && row.function() == ScalarFunctions.MAP))) {
            throw new QueryException(
                    QueryErrorCode.SYNTAX,
                    "the star of a table stands alone among the items of a SELECT; here, write "
                            + path.root().text() + " for the whole row",
                    wildcard.position());
        }
        return new Scalar.Call(Wildcard.EACH, List.of(base));
    }
}
