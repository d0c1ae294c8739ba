package io.partita.planner.optimizer.path;

import io.partita.planner.values.expression.Scalar;
import org.jspecify.annotations.Nullable;

/**
 * One term of a wanted order.
 *
 * @param attribute the top-level attribute in whose order the value is, or null
 */
public record OrderTerm(Scalar value, @Nullable String attribute, boolean ascending, boolean nullsFirst) {
    /** Whether NULL counts as greater than every value, as it does in keys. */
    boolean hasNullsAbove() {
        return ascending != nullsFirst;
    }
}
