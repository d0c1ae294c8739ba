package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.row.Row;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Returns its operand unchanged, and carries the name that warnings give it. Columns of joins and groups have only
 * numbers at execution. All instances are equal, so the spelling of a name does not tell two expressions apart.
 */
public record SourceName(String name) implements ScalarFunction {
    public Scalar around(Scalar operand) {
        return new Scalar.Call(this, List.of(operand));
    }

    /** Removes the name from a scalar, if it has one. */
    public static Scalar strip(Scalar scalar) {
        return scalar instanceof Scalar.Call call && call.function() instanceof SourceName
                ? call.operands().get(0)
                : scalar;
    }

    /** Returns the attributes that a scalar reads, or else its given name, or else null. */
    static @Nullable String of(Scalar scalar) {
        if (scalar instanceof Scalar.Attribute attribute) {
            return attribute.path().toString();
        }
        if (!(scalar instanceof Scalar.Call call)) {
            return null;
        }
        String inner = call.operands().stream()
                .filter(operand -> !isCondition(call, operand))
                .map(SourceName::of)
                .filter(Objects::nonNull)
                .distinct()
                .collect(Collectors.joining(" or "));
        if (!inner.isEmpty()) {
            return inner;
        }
        return call.function() instanceof SourceName given ? given.name : null;
    }

    private static boolean isCondition(Scalar.Call call, Scalar operand) {
        int place = call.function() == ScalarFunctions.CASE ? call.operands().indexOf(operand) : -1;
        return place % 2 == 0 && place < call.operands().size() - 1;
    }

    @Override
    public boolean canFail() {
        return false;
    }

    @Override
    public boolean isStrict(int place) {
        return place == 0;
    }

    @Override
    public String symbol() {
        return "named";
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return operands.get(0).evaluate(row, arguments);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SourceName;
    }

    @Override
    public int hashCode() {
        return 1;
    }
}
