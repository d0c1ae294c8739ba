package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.Jsonb;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueJson;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Conversions between JSON values and their text, which the binder adds.  */
public enum JsonCoercion implements ScalarFunction {
    /** Reads JSON text. Text that is not JSON stays a string. */
    VALUE,
    /** As VALUE, and refuses malformed text that begins as a map or a list. */
    ASSIGNED,
    /** Reads JSON text, and refuses other text. JSON's null is {@link Jsonb#NULL}. */
    JSONB,
    /** Makes NULL of JSON's null, as maps and lists hold it. */
    MEMBER,
    /** Gives a string its quotes, so that a conversion of text to JSON returns that string. */
    TEXT,
    /** Makes a set the array that shows it. */
    SHOWN;

    public Scalar of(Scalar operand) {
        return new Scalar.Call(this, List.of(operand));
    }

    /** The converted value. */
    public AttributeValue apply(AttributeValue value) {
        if (this == MEMBER) {
            return Jsonb.member(value);
        } else if (this == SHOWN) {
            return Jsonb.shown(value);
        }
        if (!(value instanceof StringValue text)) {
            return value;
        } else if (this == JSONB) {
            return Jsonb.parse(text.value());
        } else if (this == TEXT) {
            return AttributeValue.of(ValueJson.of(text));
        }
        return this == ASSIGNED && TextReadings.beginsAsDocument(text.value())
                ? ValueJson.parse(text.value())
                : Objects.requireNonNullElse(TextReadings.json(text.value()), value);
    }

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public SqlType resultType() {
        return this == TEXT || this == SHOWN ? SqlType.ANY : SqlType.JSON;
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return Spread.map(operands.get(0), row, arguments, this::apply);
    }
}
