package io.partita.planner.optimizer.compile;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.KnownValues;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The lifted literals of one text, which fill the slots behind its parameters. */
record SlotValues(int parameters, List<? extends @Nullable AttributeValue> literals) implements KnownValues {
    @Override
    public @Nullable AttributeValue value(Scalar scalar) {
        return scalar instanceof Scalar.Argument argument
                        && argument.slot() >= parameters
                        && argument.slot() - parameters < literals.size()
                ? literals.get(argument.slot() - parameters)
                : CONSTANTS.value(scalar);
    }

    @Override
    public @Nullable AttributeType type(Scalar scalar) {
        AttributeValue value = value(scalar);
        return value == null ? null : value.type();
    }
}
