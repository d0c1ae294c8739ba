package io.partita.planner.catalog.entity;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Turns a map of the columns of an entity view into the attributes that a write carries, in their stored forms.
 *
 * @param attributes by the names of the columns that take a value; null if the view shows all attributes
 * @param forms by attribute; each reads the given value as its only column
 */
public record RowOfView(String view, @Nullable Map<String, String> attributes, Map<String, Scalar> forms)
        implements ScalarFunction {
    @Override
    public String symbol() {
        return "row_of_view";
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue given = operands.get(0).evaluate(row, arguments);
        if (!(given instanceof AttributeValue.MapValue columns)) {
            return given;
        }
        Map<String, AttributeValue> item = new LinkedHashMap<>();
        columns.entries().forEach((column, value) -> {
            String attribute = attributes == null ? column : attributes.get(column);
            if (attribute == null) {
                throw new QueryException(
                        QueryErrorCode.UNKNOWN_COLUMN,
                        "the view " + view + " has no column " + column + " that takes a value; it has "
                                + String.join(", ", attributes.keySet()));
            }
            Scalar form = forms.get(attribute);
            item.put(attribute, form == null ? value : form.evaluate(new Tuple(value), arguments));
        });
        return AttributeValue.of(item);
    }
}
