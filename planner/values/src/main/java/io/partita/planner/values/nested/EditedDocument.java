package io.partita.planner.values.nested;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.row.Row;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An attribute after SET and REMOVE with computed subscripts, by the rules of the store's own updates. The first operand is its former value.
 * Each further pair is a list of steps and the new value there.
 *
 * @param actions what each pair does
 */
public record EditedDocument(String attribute, List<EditedDocument.Action> actions) implements ScalarFunction {
    public enum Action {
        SET,
        REMOVE
    }

    @Override
    public String symbol() {
        return "EDITED";
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue before = operands.get(0).evaluate(row, arguments);
        List<Update.Action> edits = new ArrayList<>();
        for (int i = 0; i < actions.size(); i++) {
            Path path = new Path(
                    attribute,
                    Spread.elements(operands.get(2 * i + 1).evaluate(row, arguments)).stream()
                            .map(this::step)
                            .toList());
            AttributeValue value = Objects.requireNonNullElse(
                    operands.get(2 * i + 2).evaluate(row, arguments), AttributeValue.nullValue());
            edits.add(
                    switch (actions.get(i)) {
                        case SET -> new Update.SetTo(path, new Update.Constant(value));
                        case REMOVE -> new Update.Remove(path);
                    });
        }
        try {
            return new Update(edits)
                    .applyTo(Item.of(before == null ? Map.of() : Map.of(attribute, before)))
                    .get(attribute);
        } catch (StoreException refused) {
            throw QueryException.of(
                    QueryErrorCode.INVALID_VALUE,
                    "cannot write "
                            + edits.stream().map(edit -> edit.path().toString()).collect(Collectors.joining(" and "))
                            + ": " + refused.getMessage(),
                    refused);
        }
    }

    private Path.Step step(AttributeValue subscript) {
        if (subscript instanceof AttributeValue.StringValue name
                && !name.value().isEmpty()) {
            return new Path.Name(name.value());
        }
        if (subscript instanceof AttributeValue.NumberValue number
                && number.value().signum() >= 0
                && number.value().compareTo(BigDecimal.valueOf(number.value().intValue())) == 0) {
            return new Path.Index(number.value().intValue());
        }
        throw new QueryException(
                QueryErrorCode.INVALID_VALUE,
                "a subscript of " + attribute + " is " + ScalarText.of(subscript)
                        + "; it has to be a name, or a whole number from 0");
    }
}
