package io.partita.planner.values.form;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.ValueJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives a time or a document the form of an example, which a rule of a view states or a sample shows. Other values stay as they are.
 *
 * @param name of the attribute, for messages
 */
public record ExampleForm(String name, AttributeValue example, Effect effect) implements ScalarFunction {
    /** What happens to a value in another form. */
    public enum Effect {
        /** It takes the form, and loses the digits of a second that the example lacks. */
        EXACT,
        CONVERTS,
        /** Only a time without a zone takes the form. */
        COMPLETES
    }

    public Scalar of(Scalar value) {
        return new Scalar.Call(this, List.of(value));
    }

    /** Whether a value is a timestamp, a number that is evidently a time, or JSON text. */
    public static boolean isExample(AttributeValue value) {
        return formOf(value) != null;
    }

    /** An example that stands for all values in the form of this one, apart from the digits of a second; null if it has no such form. */
    public static @Nullable AttributeValue formOf(AttributeValue value) {
        if (value instanceof StringValue text && isJson(text)) {
            return AttributeValue.of("{}");
        }
        return TimeForm.exampleOf(value);
    }

    public static boolean isJson(@Nullable AttributeValue value) {
        if (!(value instanceof StringValue text)) {
            return false;
        }
        String json = text.value().strip();
        return (json.startsWith("{") && json.endsWith("}")) || (json.startsWith("[") && json.endsWith("]"));
    }

    @Override
    public String symbol() {
        return "stored_as";
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        return value == null ? null : formed(value, arguments);
    }

    private AttributeValue formed(AttributeValue value, Arguments arguments) {
        if (isJson(example) && value instanceof StringValue text) {
            requireJson(text.value().strip());
            return value;
        } else if (isJson(example)) {
            return effect != Effect.COMPLETES && (value.type() == AttributeType.M || value.type() == AttributeType.L)
                    ? AttributeValue.of(ValueJson.of(value))
                    : value;
        }
        return value instanceof StringValue time
                        && TimeForm.isTime(time)
                        && !(effect == Effect.COMPLETES && TimeValues.isInstant(time))
                ? TimeForm.likeExample(time, example, effect == Effect.EXACT, name, arguments)
                : value;
    }

    private void requireJson(String text) {
        try {
            if (text.startsWith("{") || text.startsWith("[")) {
                AttributeValue unused = ValueJson.parse(text);
            }
        } catch (QueryException malformed) {
            throw QueryException.of(
                    QueryErrorCode.INVALID_TEXT,
                    "\"" + name + "\" holds JSON as text, and the new text is none: " + malformed.getMessage()
                            + "; correct it, or join objects with " + name + "::jsonb || '{…}'",
                    malformed);
        }
    }
}
