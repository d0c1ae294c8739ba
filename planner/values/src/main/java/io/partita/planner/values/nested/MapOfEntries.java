package io.partita.planner.values.nested;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.NestedForm;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.limit.ValueSize;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The map of a PIVOT, or of a literal with computed names. It leaves out an entry that has no value, or whose name is no text. */
public enum MapOfEntries implements ScalarFunction {
    MAP_OF_ENTRIES;

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public SqlType resultType() {
        return SqlType.MAP;
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        Map<String, AttributeValue> map = new LinkedHashMap<>();
        for (AttributeValue entry : Spread.elements(operands.get(0).evaluate(row, arguments))) {
            Map<String, AttributeValue> parts = RangedValue.members(entry);
            AttributeValue value = parts.get(NestedForm.VALUE);
            if (value != null
                    && parts.get(NestedForm.NAME) instanceof AttributeValue.StringValue name
                    && !map.computeIfAbsent(name.value(), first -> value).equals(value)) {
                throw new QueryException(
                        QueryErrorCode.INVALID_VALUE,
                        "the name " + ScalarText.of(name)
                                + " has two values, and a map can hold only one; in a PIVOT, group by the name");
            }
        }
        arguments.spend(map.size());
        return ValueSize.checked(AttributeValue.of(map));
    }
}
