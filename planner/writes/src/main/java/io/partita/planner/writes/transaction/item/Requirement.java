package io.partita.planner.writes.transaction.item;

import io.partita.engine.api.expression.Condition;
import io.partita.planner.values.error.QueryException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a constraint demands of a stored item when the transaction commits.
 *
 * @param condition beside those of the transaction's own writes, or null
 * @param violation says what it means if the commit finds the item otherwise
 */
public record Requirement(@Nullable Condition condition, Supplier<QueryException> violation) {

    Requirement and(@Nullable Requirement other) {
        return other == null ? this : new Requirement(beside(other.condition()), violation);
    }

    /** This condition together with another one. */
    @Nullable
    Condition beside(@Nullable Condition other) {
        if (condition == null || other == null || condition.equals(other)) {
            return condition == null ? other : condition;
        }
        return new Condition.And(Stream.of(condition, other)
                .flatMap(each -> each instanceof Condition.And and ? and.conditions().stream() : Stream.of(each))
                .distinct()
                .toList());
    }
}
