package io.partita.planner.optimizer.path;

import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.Cardinality;
import io.partita.planner.plans.path.Estimate;
import io.partita.planner.plans.path.KeyedAccess;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Ranks the paths by key of one request: by what the schema proves, then by statistics, and last by guesses. */
record PathRanking(AccessRequest request, Estimator estimator) {
    /** So many unique keys are cheap, whatever the data is. */
    private static final int FEW_KEYS = Estimate.SPREAD_VALUES;

    /** A difference of so many items is within the error of an estimate, and not worth leaving the plain path for. */
    private static final int TIE_ITEMS = 8;

    private static final double TIE_FACTOR = 1.2;

    /** The paths of which no other is sure to be better, the best one first. */
    List<CostedPath> contenders(List<CostedPath> paths) {
        List<CostedPath> open = new ArrayList<>(paths);
        open.sort(CostedPath.BEST_FIRST);
        CostedPath first = open.get(0);
        if (estimator.isPlain() || hasFewKeys(first)) {
            return List.of(first);
        }
        for (CostedPath path : List.copyOf(open)) {
            if (open.stream().anyMatch(other -> beats(other, path))) {
                open.remove(path);
            }
        }
        if (open.stream().anyMatch(other -> !isAlike(other, open.get(0)))) {
            estimator.noteChoice();
        }
        if (estimator.hasSample(request.table())) {
            double tie = TIE_ITEMS
                    + TIE_FACTOR
                            * open.stream().mapToDouble(PathRanking::work).min().orElseThrow();
            open.sort(Comparator.comparingDouble(path -> Math.max(tie, work(path))));
        }
        return open;
    }

    static boolean mayLag(CostedPath path) {
        return path.path().targets().stream()
                .anyMatch(target -> target.index() != null
                        && target.table()
                                .definition()
                                .index(target.index())
                                .orElseThrow()
                                .isGlobal());
    }

    /** Each range costs as much as an item, even if it is empty. */
    private static double work(CostedPath path) {
        return Math.max(path.estimate().items(), path.cardinality().ranges());
    }

    static boolean hasFewKeys(CostedPath path) {
        return path.cardinality().source() == Cardinality.Source.SCHEMA
                && path.cardinality().ranges() <= FEW_KEYS;
    }

    /** A few unique keys beat any range. A path that follows more of the same conjuncts reads no more entries. */
    private boolean beats(CostedPath one, CostedPath other) {
        if (hasFewKeys(one) || hasFewKeys(other)) {
            return !hasFewKeys(other);
        }
        Set<Scalar> own = one.cardinality().narrowing();
        Set<Scalar> others = other.cardinality().narrowing();
        boolean isNarrower = own.size() > others.size()
                || (one.path() instanceof AccessPath.Union union
                        && union.parts().stream()
                                .allMatch(part -> part.estimate()
                                                .cardinality()
                                                .narrowing()
                                                .size()
                                        > others.size()));
        return own.containsAll(others)
                && (isNarrower || earliness(one) > earliness(other))
                && earliness(one) >= earliness(other)
                && hasOneCondition(other)
                && !isNarrowedBySparseness(other)
                && (!one.path().fetchesItems() || other.path().fetchesItems())
                && one.cardinality().ranges()
                        <= Math.max(FEW_KEYS, other.cardinality().ranges());
    }

    /** Whether two paths read the same rows, so that statistics would not tell them apart. */
    private boolean isAlike(CostedPath one, CostedPath best) {
        return one.equals(best)
                || hasFewKeys(best)
                || (one.cardinality().narrowing().equals(best.cardinality().narrowing())
                        && earliness(one) == earliness(best)
                        && hasOneCondition(one)
                        && !isNarrowedBySparseness(one));
    }

    private static boolean isNarrowedBySparseness(CostedPath path) {
        return path.target().leavesRowsOut(List.copyOf(path.cardinality().narrowing()));
    }

    /** The alternatives of an OR follow more conjuncts than those that they have in common. */
    private boolean hasOneCondition(CostedPath path) {
        return path.cardinality().ranges() <= 1 || request.conjuncts().stream().noneMatch(KeyedAccess::isSplittable);
    }

    /** How soon a limit ends a path. */
    private int earliness(CostedPath path) {
        if (request.rows() == null) {
            return 0;
        }
        return path.order().wanted() ? request.order().size() : path.order().presorted();
    }
}
