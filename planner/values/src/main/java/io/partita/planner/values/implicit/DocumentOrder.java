package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.form.TimeForm;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.ValueOrder;
import io.partita.planner.values.type.Jsonb;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's order of JSON values and of arrays, and the order of undeclared times. A sort key is a list whose {@link ValueOrder} is that order, and which ends with its value. */
public enum DocumentOrder implements ScalarFunction {
    /** The sort key of a JSON value. */
    OF_JSON,
    /** The sort key of an array. The second operand names the type of the elements. */
    OF_ARRAY,
    /** The sort key of a text or number that may be a time. Any other value is its own key, so that an order notices it. */
    OF_TIME,
    /** The same where all other text is its own key too. */
    IF_TIME,

    /** The value of a sort key. */
    VALUE,
    /** The greatest of some sort keys. NULL does not count. */
    GREATEST,
    LEAST,
    /** The sign of the comparison of two sort keys. */
    COMPARE;

    private static final List<AttributeType> KINDS = List.of(
            AttributeType.NULL, AttributeType.S, AttributeType.N, AttributeType.BOOL, AttributeType.L, AttributeType.M);

    public Scalar of(Scalar... operands) {
        return new Scalar.Call(this, List.of(operands));
    }

    /** The value that a sort key was made of; any other scalar unchanged. */
    public static Scalar unordered(Scalar key) {
        return key instanceof Scalar.Call call
                        && (call.function() == OF_JSON
                                || call.function() == OF_ARRAY
                                || call.function() == OF_TIME
                                || call.function() == IF_TIME)
                ? call.operands().get(0)
                : key;
    }

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public @Nullable SqlType resultType() {
        return this == COMPARE ? SqlType.INTEGER : null;
    }

    @Override
    public boolean isImplicit() {
        return this == OF_JSON || this == OF_ARRAY || this == OF_TIME || this == IF_TIME || this == VALUE;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        if (!Truth.isKnown(value) && this != GREATEST && this != LEAST) {
            return value;
        }
        return switch (this) {
            case OF_JSON -> pair(whole(value), value);
            case OF_ARRAY -> pair(array(value, SqlType.valueOf(Conversions.name(operands.get(1))), arguments), value);
            case OF_TIME, IF_TIME ->
                (this == OF_TIME
                                ? value.type() == AttributeType.S || TimeForm.exampleOf(value) != null
                                : value instanceof AttributeValue.StringValue text && TimeForm.isTime(text))
                        ? pair(TimeValues.ordered(value, arguments), value)
                        : value.type() == AttributeType.L ? pair(value, value) : value;
            case VALUE -> value instanceof ListValue key ? key.elements().get(1) : value;
            case GREATEST, LEAST ->
                Stream.concat(
                                Stream.ofNullable(value),
                                operands.stream().skip(1).map(key -> key.evaluate(row, arguments)))
                        .filter(Truth::isKnown)
                        .max(this == GREATEST ? ValueOrder.ASCENDING : ValueOrder.ASCENDING.reversed())
                        .orElse(Truth.UNKNOWN);
            case COMPARE ->
                operands.get(1).evaluate(row, arguments) instanceof ListValue other
                        ? AttributeValue.of(Integer.signum(ValueOrder.ASCENDING.compare(
                                ((ListValue) value).elements().get(0),
                                other.elements().get(0))))
                        : Truth.UNKNOWN;
        };
    }

    /** NULL comes after all other elements. */
    private static AttributeValue array(AttributeValue array, SqlType type, Arguments arguments) {
        return AttributeValue.of((type == SqlType.JSON ? Spread.elements(array) : ArrayOperator.leaves(array))
                .stream()
                        .map(each -> pair(AttributeValue.of(!Truth.isKnown(each)), element(each, type, arguments)))
                        .toList());
    }

    private static AttributeValue element(AttributeValue value, SqlType type, Arguments arguments) {
        if (type.isTemporal() || type == SqlType.INTERVAL) {
            Scalar key = ScalarFunctions.TIME_ORDER.of(
                    new Scalar.Constant(value),
                    new Scalar.Constant(AttributeValue.of(type.general().name())));
            return Objects.requireNonNullElse(key.evaluate(Row.EMPTY, arguments), value);
        }
        return type == SqlType.JSON ? whole(value) : value;
    }

    /** An empty array comes before all other values, unless it is a member. */
    private static AttributeValue whole(AttributeValue json) {
        return json instanceof ListValue array && array.elements().isEmpty() ? json : member(Jsonb.member(json));
    }

    /** The kind decides first, then the number of members, and then the members. */
    private static AttributeValue member(AttributeValue json) {
        List<AttributeValue> key = new ArrayList<>();
        key.add(AttributeValue.of(KINDS.indexOf(json.type())));
        if (json instanceof ListValue array) {
            key.add(AttributeValue.of(array.elements().size()));
            array.elements().forEach(element -> key.add(member(element)));
        } else if (json instanceof MapValue object) {
            key.add(AttributeValue.of(object.entries().size()));
            for (String name : Jsonb.keys(object)) {
                key.add(AttributeValue.of(name));
                key.add(member(object.entries().get(name)));
            }
        } else {
            key.add(json);
        }
        return AttributeValue.of(key);
    }

    private static AttributeValue pair(AttributeValue first, AttributeValue second) {
        return AttributeValue.of(List.of(first, second));
    }
}
