package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Spread arguments: a list or set bound to the only {@code ?} of an IN stands for its elements. */
public final class Spread {
    private Spread() {}

    /** Whether this is an argument that spreads, or makes several keys of each of its values. */
    public static boolean isSpread(Scalar scalar) {
        return (scalar instanceof Scalar.Argument argument && argument.spread())
                || (scalar instanceof Scalar.Call call
                        && (call.function() == KeyFunction.SHARDS
                                || (call.function() instanceof MadeKey made && made.result() == MadeKey.Result.ALL)
                                || call.function() == Coercion.ELEMENTS
                                || call.function() instanceof TimeKeys
                                || (derives(call) && isSpread(call.operands().get(0)))));
    }

    /** Whether this stands for the keys by which a join is looking up: values of any type, most of which may be no keys. */
    public static boolean isLookedUp(Scalar scalar) {
        return lookedUp(scalar) != null;
    }

    /** The argument that stands for the keys by which a join is looking up, if this is made of it; or null. */
    public static Scalar.@Nullable Argument lookedUp(Scalar scalar) {
        if (scalar instanceof Scalar.Call call && derives(call)) {
            return lookedUp(call.operands().get(0));
        }
        return scalar instanceof Scalar.Argument argument && argument.slot() < 0 ? argument : null;
    }

    /** Whether a call makes keys, or times, of the values of its first operand. */
    private static boolean derives(Scalar.Call call) {
        return call.function().isImplicit()
                || call.function() instanceof KeyFunction
                || call.function() instanceof TimeKeys
                || call.function() instanceof EnumFunction
                || call.function() == Packing.KEY
                || call.function() == FoldedCase.FOLD
                || call.function() instanceof CodedText
                || call.function() instanceof CodedText.Order
                || call.function() == ScalarFunctions.TIME_ORDER;
    }

    /** What a value bound to a spread argument stands for: its elements if it is a list or set, otherwise itself. */
    public static Collection<AttributeValue> elements(@Nullable AttributeValue value) {
        if (value instanceof AttributeValue.ListValue list) {
            return list.elements();
        } else if (value instanceof AttributeValue.StringSetValue set) {
            List<AttributeValue> elements = new ArrayList<>(set.elements().size());
            set.elements().forEach(element -> elements.add(AttributeValue.of(element)));
            return elements;
        } else if (value instanceof AttributeValue.NumberSetValue set) {
            List<AttributeValue> elements = new ArrayList<>(set.elements().size());
            set.elements().forEach(element -> elements.add(AttributeValue.of(element)));
            return elements;
        } else if (value instanceof AttributeValue.BinarySetValue set) {
            return List.copyOf(set.elements());
        }
        return List.of(value == null ? Truth.UNKNOWN : value);
    }

    /** The changed value of an operand, or its changed elements if it is spread; null if it is MISSING. */
    public static @Nullable AttributeValue map(
            Scalar operand, Row row, Arguments arguments, UnaryOperator<AttributeValue> change) {
        AttributeValue value = operand.evaluate(row, arguments);
        if (value == null) {
            return null;
        }
        return isSpread(operand)
                ? AttributeValue.of(elements(value).stream().map(change).toList())
                : change.apply(value);
    }
}
