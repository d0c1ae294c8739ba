package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Ends a cast to a domain: returns its operand if that keeps the rules of the domain.
 *
 * @param conditions over an item with the attribute {@link Domain#VALUE}, by name
 * @param isLenient whether a value that breaks a rule gives NULL
 */
public record DomainCheck(Domain domain, Map<String, Scalar> conditions, boolean isLenient, SqlType resultType)
        implements ScalarFunction {
    @Override
    public String symbol() {
        return domain.name() + "_cast";
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = Objects.requireNonNullElse(operands.get(0).evaluate(row, arguments), Truth.UNKNOWN);
        if (domain.isRequired() && !Truth.isKnown(value)) {
            return refuse(QueryErrorCode.NULL_KEY, value, "it is NOT NULL");
        }
        Item item = Item.of(Map.of(Domain.VALUE, value));
        for (Map.Entry<String, Scalar> condition : conditions.entrySet()) {
            if (AttributeValue.of(false).equals(condition.getValue().evaluate(item, arguments))) {
                return refuse(
                        QueryErrorCode.CHECK_VIOLATION,
                        value,
                        "its check constraint \"" + condition.getKey() + "\" is false");
            }
        }
        return value;
    }

    private AttributeValue refuse(QueryErrorCode code, AttributeValue value, String reason) {
        if (isLenient) {
            return Truth.UNKNOWN;
        }
        throw new QueryException(
                code, "the domain \"" + domain.name() + "\" cannot take " + ScalarText.of(value) + ": " + reason);
    }
}
