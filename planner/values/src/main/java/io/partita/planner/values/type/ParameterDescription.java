package io.partita.planner.values.type;

import io.partita.engine.api.item.AttributeValue;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One {@code ?} of a statement.
 *
 * @param type what is expected where it stands; ANY if nothing is known
 * @param attribute the attribute that it is compared with or assigned to, or null
 * @param spreads whether a list bound to it stands for its elements, as in {@code IN (?)}
 * @param operator the operator because of which NULL may not be bound to it, or null if it may
 * @param keepsText whether JSON text must reach the statement as text, because the statement restores its sets and binaries
 * @param suggested the name of the type that PostgreSQL would infer, where the statement takes others too
 * @param conversion gives a value the type that the statement needs, or refuses it, before the statement begins
 */
public record ParameterDescription(
        SqlType type,
        @Nullable String attribute,
        boolean spreads,
        @Nullable String operator,
        boolean keepsText,
        @Nullable String suggested,
        @Nullable UnaryOperator<AttributeValue> conversion) {}
