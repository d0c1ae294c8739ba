package io.partita.planner.bind.partiql;

import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.path.KeyEquality;
import io.partita.planner.model.plan.WritePlan.Assignment;
import io.partita.planner.model.plan.WritePlan.Image;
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
