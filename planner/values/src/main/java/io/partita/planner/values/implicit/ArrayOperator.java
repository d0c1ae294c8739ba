package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.ArrayText;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on SQL's arrays that the binder adds. A list within an array is a further dimension, unless the elements are JSON. */
public enum ArrayOperator implements ScalarFunction {
    /** Reads {@link ArrayText}, and leaves other values unchanged. The further operands are those of the cast of an element. */
    READ,
    /** As READ, and casts the elements of a list too. */
    CAST,
    /** An element, or NULL. The further operands are the name of its type, and its place from 1. */
    ELEMENT,
    /** The elements of all dimensions. */
    FLATTEN,
    /** The first column of the rows of a subquery. */
    OF_ROWS;

    public Scalar of(Scalar... operands) {
        return new Scalar.Call(this, List.of(operands));
    }

    @Override
    public boolean isStrict(int place) {
        return place == 0;
    }

    @Override
    public boolean canFail() {
        return this != FLATTEN && this != OF_ROWS;
    }

    @Override
    public String symbol() {
        return "ARRAY_" + name();
    }

    @Override
    public @Nullable SqlType resultType() {
        return this == ELEMENT ? null : SqlType.LIST;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue array = operands.get(0).evaluate(row, arguments);
        if (!Truth.isKnown(array)) {
            return array;
        }
        arguments.spend(array instanceof ListValue list ? list.elements().size() : 1);
        return switch (this) {
            case READ, CAST -> converted(array, operands, arguments);
            case ELEMENT -> element(array, operands.get(2).evaluate(row, arguments), arguments);
            case FLATTEN -> AttributeValue.of(leaves(array));
            case OF_ROWS ->
                AttributeValue.of(Spread.elements(array).stream()
                        .map(columns -> ((MapValue) columns).entries().getOrDefault("0", Truth.UNKNOWN))
                        .toList());
        };
    }

    private AttributeValue converted(AttributeValue value, List<Scalar> operands, Arguments arguments) {
        SqlType type = SqlType.valueOf(Conversions.name(operands.get(1)));
        UnaryOperator<AttributeValue> cast = element -> {
            List<Scalar> ofElement = new ArrayList<>(operands);
            ofElement.set(0, new Scalar.Constant(element));
            return type == SqlType.JSON
                    ? JsonCoercion.JSONB.apply(element)
                    : Objects.requireNonNull(Conversions.cast(ofElement, Row.EMPTY, arguments));
        };
        boolean isText = ArrayText.begins(value);
        return this == READ && !isText
                ? value
                : map(list(value, arguments), isText && type == SqlType.ANY ? ArrayOperator::untyped : cast);
    }

    /** The list of a list, a set, or the text of an array or a JSON array. */
    public static AttributeValue list(AttributeValue value, Arguments arguments) {
        return (value instanceof StringValue text && !text.value().startsWith("["))
                ? ArrayText.parse(text.value())
                : Conversions.convert(value, SqlType.LIST, arguments);
    }

    /** Without a type for the elements, the text of a number is that number. */
    private static AttributeValue untyped(AttributeValue element) {
        String text = ((StringValue) element).value();
        return (TextReadings.number(text) instanceof NumberValue number
                        && number.text().equals(text))
                ? number
                : element;
    }

    private static AttributeValue element(
            AttributeValue array, @Nullable AttributeValue subscript, Arguments arguments) {
        if (!(array instanceof ListValue list) || !Truth.isKnown(subscript)) {
            return Truth.UNKNOWN;
        }
        int place = ((NumberValue) Conversions.convert(subscript, SqlType.INTEGER, arguments))
                .value()
                .intValue();
        return place < 1 || place > list.elements().size()
                ? Truth.UNKNOWN
                : list.elements().get(place - 1);
    }

    /** Changes each element that is not NULL. */
    public static AttributeValue map(AttributeValue array, UnaryOperator<AttributeValue> change) {
        if (array instanceof ListValue list) {
            return AttributeValue.of(list.elements().stream()
                    .map(element -> map(element, change))
                    .toList());
        }
        return Truth.isKnown(array) ? change.apply(array) : array;
    }

    /** The elements of all dimensions. */
    public static List<AttributeValue> leaves(AttributeValue array) {
        return Spread.elements(array).stream()
                .flatMap(element -> element instanceof ListValue ? leaves(element).stream() : Stream.of(element))
                .toList();
    }
}
