package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.limit.ValueSize;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.Jsonb;
import io.partita.planner.values.type.SqlType;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operator {@code ||} of other values than text. The type of the operands decides the rules, as in PostgreSQL. */
public enum DocumentConcatenation implements ScalarFunction {
    /** Joins lists and single elements. NULL counts as an empty list, unless both operands are NULL. */
    LIST(SqlType.LIST),
    /** Merges two maps, where the second one wins, and joins other values as lists and elements. */
    JSON(SqlType.JSON),
    BINARY(SqlType.BINARY);

    private final SqlType type;

    DocumentConcatenation(SqlType type) {
        this.type = type;
    }

    public Scalar of(Scalar left, Scalar right) {
        return new Scalar.Call(this, List.of(left, right));
    }

    @Override
    public String symbol() {
        return "||";
    }

    @Override
    public SqlType resultType() {
        return type;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue left = operands.get(0).evaluate(row, arguments);
        AttributeValue right = operands.get(1).evaluate(row, arguments);
        boolean isKnown = this == LIST
                ? Truth.isKnown(left) || Truth.isKnown(right)
                : Truth.isKnown(left) && Truth.isKnown(right);
        if (!isKnown) {
            return Truth.UNKNOWN;
        }
        return switch (this) {
            case LIST -> joined(besideList(operands.get(0), left), besideList(operands.get(1), right), arguments);
            case JSON -> merged(Jsonb.member(left), Jsonb.member(right), arguments);
            case BINARY -> bytes(left, right, arguments);
        };
    }

    /** Concatenates values whose types only the row shows. Returns null if they do not go together. */
    static @Nullable AttributeValue ofUndeclared(
            List<Scalar> operands, AttributeValue left, AttributeValue right, Arguments arguments) {
        if (left instanceof BinaryValue && right instanceof BinaryValue) {
            return bytes(left, right, arguments);
        } else if (left.type() == right.type() && Conversions.isSet(left)) {
            return Documents.setOf(elements(left, right).distinct().toList());
        }
        AttributeValue first = besideDocument(operands.get(0), left);
        AttributeValue second = besideDocument(operands.get(1), right);
        return left instanceof ListValue
                        || right instanceof ListValue
                        || (first instanceof MapValue && second instanceof MapValue)
                ? merged(first, second, arguments)
                : null;
    }

    /** Constant text may be the JSON of a map, a list or a string. */
    private static AttributeValue besideDocument(Scalar operand, AttributeValue value) {
        if (!(value instanceof StringValue text) || !operand.isConstant()) {
            return value;
        }
        return Objects.requireNonNullElse(
                TextReadings.beginsAsDocument(text.value())
                        ? TextReadings.json(text.value())
                        : TextReadings.jsonString(text.value()),
                value);
    }

    /** Constant text may be the JSON of a list. */
    private static AttributeValue besideList(Scalar operand, @Nullable AttributeValue value) {
        if (!Truth.isKnown(value)) {
            return AttributeValue.of(List.of());
        }
        return besideDocument(operand, value) instanceof ListValue list ? list : value;
    }

    private static AttributeValue merged(AttributeValue left, AttributeValue right, Arguments arguments) {
        if (!(left instanceof MapValue first) || !(right instanceof MapValue second)) {
            return joined(left, right, arguments);
        }
        Map<String, AttributeValue> entries = new LinkedHashMap<>(first.entries());
        entries.putAll(second.entries());
        return bounded(AttributeValue.of(entries), arguments);
    }

    private static AttributeValue joined(AttributeValue left, AttributeValue right, Arguments arguments) {
        List<AttributeValue> elements = elements(left, right).toList();
        Documents.requireSize(elements.size());
        return bounded(AttributeValue.of(elements), arguments);
    }

    private static Stream<AttributeValue> elements(AttributeValue left, AttributeValue right) {
        return Stream.concat(Spread.elements(left).stream(), Spread.elements(right).stream());
    }

    private static AttributeValue bytes(AttributeValue left, AttributeValue right, Arguments arguments) {
        byte[] head = ((BinaryValue) Conversions.convert(left, SqlType.BINARY, arguments)).bytes();
        byte[] tail = ((BinaryValue) Conversions.convert(right, SqlType.BINARY, arguments)).bytes();
        return bounded(
                AttributeValue.of(ByteBuffer.allocate(head.length + tail.length)
                        .put(head)
                        .put(tail)
                        .array()),
                arguments);
    }

    private static AttributeValue bounded(AttributeValue value, Arguments arguments) {
        arguments.spend(ValueSize.plus(0, value));
        return value;
    }
}
