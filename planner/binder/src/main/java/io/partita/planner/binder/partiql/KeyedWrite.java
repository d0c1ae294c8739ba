package io.partita.planner.binder.partiql;

import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.plans.WritePlan.Image;
import io.partita.planner.plans.path.KeyEquality;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A bound UPDATE or DELETE of the one item that its WHERE names.
 *
 * @param assignments empty for a DELETE
 * @param where as it is written
 * @param conjuncts all of WHERE
 * @param key the key in WHERE, and the conjuncts beside it
 * @param returned the image that RETURNING asks for, or null
 */
public record KeyedWrite(
        List<Assignment> assignments,
        Scalar where,
        List<Scalar> conjuncts,
        KeyEquality key,
        @Nullable Image returned) {}
