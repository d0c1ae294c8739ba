package io.partita.planner.binder.partiql;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.values.expression.Scalar;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A bound SELECT.
 *
 * @param outputs the paths by the names under which they come back; empty for {@code *}
 * @param order the key attributes that ORDER BY names, in its order, and whether each ascends
 */
public record PartiqlRead(
        NamedTarget target,
        Map<String, Path> outputs,
        @Nullable Scalar where,
        Map<String, Boolean> order) {

    /** The order of the result: ORDER BY sorts a sort key that it leaves out in descending order. */
    public Map<String, Boolean> fullOrder() {
        Map<String, Boolean> full = new LinkedHashMap<>(order);
        KeyAttribute sort = target.key().sort();
        if (!order.isEmpty() && sort != null) {
            full.putIfAbsent(sort.name(), false);
        }
        return full;
    }
}
