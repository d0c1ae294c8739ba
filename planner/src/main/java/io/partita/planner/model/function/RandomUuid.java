package io.partita.planner.model.function;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunction;
import io.partita.planner.model.type.SqlType;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** A new UUID of version 4 for each row. */
public record RandomUuid(Supplier<UUID> source) implements ScalarFunction {
    /** Its names in PostgreSQL, H2 and MySQL. */
    public static final Set<String> NAMES = Set.of("GEN_RANDOM_UUID", "UUID_GENERATE_V4", "RANDOM_UUID", "UUID");

    @Override
    public String symbol() {
        return "GEN_RANDOM_UUID";
    }

    @Override
    public String toString() {
        return symbol();
    }

    @Override
    public boolean isDeterministic() {
        return false;
    }

    @Override
    public SqlType resultType() {
        return SqlType.STRING;
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Item item, Arguments arguments) {
        return AttributeValue.of(source.get().toString());
    }
}
