package io.partita.planner.optimizer.path;

import io.partita.parser.syntax.Position;
import io.partita.planner.binder.bound.BoundHints;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.plans.path.AccessChoice;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.predicate.AttributePaths;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table as one statement names it.
 *
 * @param index that is named in place of the table, or null
 * @param position where it is named
 */
public record ItemSource(SqlTable table, @Nullable String index, BoundHints hints, Position position) {
    public ItemSource {
        hints = index == null
                ? hints
                : new BoundHints(hints.rules(), hints.access().ofEntries(), hints.consistent());
    }

    /** The path for what is wanted of the table. */
    public AccessChoice choose(PushedDown wanted, Estimator estimator) {
        AccessRequest request = new AccessRequest(
                table,
                index,
                wanted.conjuncts(),
                wanted.output(),
                AttributePaths.of(List.of()),
                wanted.order(),
                wanted.rows(),
                wanted.counting(),
                hints.rules());
        try {
            return AccessPathChooser.choose(request, estimator);
        } catch (QueryException refused) {
            // What no path can serve is refused where the table is named.
            throw refused.position().equals(Position.NONE)
                    ? new QueryException(refused.code(), refused.getMessage(), position)
                    : refused;
        }
    }
}
