package io.partita.planner.plans;

import io.partita.engine.api.expression.Path;
import io.partita.planner.plans.path.AccessChoice;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.Candidate;
import io.partita.planner.plans.path.Estimate;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One table access: the path, what was pushed down to the engine, and what remains.
 *
 * @param path how the items are reached
 * @param filter pushed to the engine as a filter expression, or null; for a path that fetches items, applied to the index entries
 * @param remainder what the engine cannot evaluate, or null; applied to the items that come back
 * @param projection the paths that are needed from the item, or empty for whole items
 * @param consistent by hint; null leaves it to the session
 * @param estimate what the path is expected to cost
 * @param considered all paths that were weighed, the chosen one among them
 * @param advice what would avoid a scan: a key condition or index to add. For a read by keys, an index that would narrow it
 * @param hints what the statement itself says about scans and budgets
 */
public record TableAccess(
        AccessPath path,
        @Nullable Scalar filter,
        @Nullable Scalar remainder,
        List<Path> projection,
        @Nullable Boolean consistent,
        Estimate estimate,
        List<Candidate> considered,
        List<String> advice,
        AccessHints hints) {

    /** The same with another remainder, which says the same. */
    public TableAccess withRemainder(Scalar newRemainder) {
        return new TableAccess(path, filter, newRemainder, projection, consistent, estimate, considered, advice, hints);
    }

    /** The same with another path, which reaches all items that qualify. */
    public TableAccess withPath(AccessPath newPath) {
        return new TableAccess(newPath, filter, remainder, projection, consistent, estimate, considered, advice, hints);
    }

    /** Another path to items of the same table, under the same hints. */
    public TableAccess by(AccessChoice part) {
        return new TableAccess(
                part.path(),
                part.filter(),
                part.remainder(),
                part.projection(),
                consistent,
                part.estimate(),
                List.of(),
                List.of(),
                hints.trusting(part.departure().trusted()));
    }

    /** The accesses that send requests: the parts of a union, and otherwise this one. */
    public List<TableAccess> parts() {
        return path instanceof AccessPath.Union union
                ? union.parts().stream().map(this::by).toList()
                : List.of(this);
    }

    public TableAccess {
        projection = List.copyOf(projection);
        considered = List.copyOf(considered);
        advice = List.copyOf(advice);
    }
}
