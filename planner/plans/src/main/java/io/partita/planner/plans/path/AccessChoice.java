package io.partita.planner.plans.path;

import io.partita.engine.api.expression.Path;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The path that was chosen, with what is pushed down and what remains kept apart.
 *
 * @param filter for the store to evaluate, or null
 * @param remainder for us to evaluate on what comes back, or null
 * @param projection the paths that are needed, or empty for whole items
 * @param ordered whether the rows come in the wanted order
 * @param presorted otherwise, by how many of its first terms they are sorted
 * @param considered all paths that were weighed
 * @param advice what would avoid a scan, or narrow a read by keys
 * @param departure how it differs from the plain path
 */
public record AccessChoice(
        AccessPath path,
        @Nullable Scalar filter,
        @Nullable Scalar remainder,
        List<Path> projection,
        boolean ordered,
        int presorted,
        Estimate estimate,
        List<Candidate> considered,
        List<String> advice,
        Departure departure) {

    /**
     * What keeps a better path from changing what a program sees.
     *
     * @param replacesKeys whether the plain path reads by keys, so that the scan policy does not apply
     * @param order the sort key in whose order the plain path returns the items of a document table, unless this one does too
     * @param trusted the rules of a view on which the path relies
     */
    public record Departure(boolean replacesKeys, List<Scalar> order, List<Scalar> trusted) {
        public static final Departure NONE = new Departure(false, List.of(), List.of());
    }

    public AccessChoice {
        projection = List.copyOf(projection);
        considered = List.copyOf(considered);
        advice = List.copyOf(advice);
    }

    /** The same with another path to the same items. */
    public AccessChoice withPath(AccessPath other) {
        return new AccessChoice(
                other, filter, remainder, projection, ordered, presorted, estimate, considered, advice, departure);
    }

    public AccessChoice withConsidered(List<Candidate> others) {
        return new AccessChoice(
                path, filter, remainder, projection, ordered, presorted, estimate, others, advice, departure);
    }

    /** The same, for items that have to be sorted by a sort key unless it is {@link #ordered}. */
    public AccessChoice inOrderOf(List<Scalar> sortKey) {
        return new AccessChoice(
                path,
                filter,
                remainder,
                projection,
                true,
                0,
                estimate,
                considered,
                advice,
                new Departure(departure.replacesKeys(), ordered ? List.of() : sortKey, departure.trusted()));
    }
}
