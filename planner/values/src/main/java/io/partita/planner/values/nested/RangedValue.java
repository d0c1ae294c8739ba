package io.partita.planner.values.nested;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Row;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Marks a value in FROM with the rule by which it makes rows. Without a mark, a map yields its values, and a scalar nothing. */
public enum RangedValue implements ScalarFunction {
    /** A value that is no collection is its own only element, and has no place. */
    ELEMENTS,

    /** UNPIVOT. */
    MEMBERS;

    /** PartiQL's name for a value that stands where a map is expected. */
    public static final String UNNAMED = "_1";

    public static boolean isCollection(AttributeValue value) {
        return isCollection(value.type());
    }

    public static boolean isCollection(@Nullable AttributeType type) {
        return type == AttributeType.L
                || type == AttributeType.SS
                || type == AttributeType.NS
                || type == AttributeType.BS;
    }

    /** In the order of their names, because stores keep maps in different orders. */
    public static SortedMap<String, AttributeValue> members(AttributeValue value) {
        return new TreeMap<>(value instanceof AttributeValue.MapValue map ? map.entries() : Map.of(UNNAMED, value));
    }

    public Scalar of(Scalar value) {
        return new Scalar.Call(this, List.of(value));
    }

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public boolean isImplicit() {
        return this != MEMBERS;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return operands.get(0).evaluate(row, arguments);
    }
}
