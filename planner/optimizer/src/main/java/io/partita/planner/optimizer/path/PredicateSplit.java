package io.partita.planner.optimizer.path;

import io.partita.engine.api.table.KeySchema;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.FilterSize;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.predicate.Pushable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What of a predicate the store evaluates on the way, and what we evaluate on what comes back. */
record PredicateSplit(@Nullable Scalar filter, @Nullable Scalar remainder) {

    /** A lookup has no filter: everything remains. */
    static PredicateSplit ofLookup(List<Scalar> conjuncts) {
        return new PredicateSplit(null, PredicateSimplifier.conjunction(conjuncts));
    }

    /** The service refuses a filter on the key that a query reads by. */
    static PredicateSplit ofQuery(AccessTarget target, List<Scalar> conjuncts) {
        return split(target, notGranted(target, conjuncts), target.key());
    }

    static PredicateSplit ofScan(AccessTarget target, List<Scalar> conjuncts) {
        return split(target, notGranted(target, conjuncts), null);
    }

    /** A range also has the entries with NULL in a key attribute. */
    static PredicateSplit ofRange(AccessTarget target, List<Scalar> conjuncts) {
        return split(target, conjuncts, null);
    }

    private static List<Scalar> notGranted(AccessTarget target, List<Scalar> conjuncts) {
        return conjuncts.stream().filter(conjunct -> !target.grants(conjunct)).toList();
    }

    private static PredicateSplit split(AccessTarget target, List<Scalar> conjuncts, @Nullable KeySchema forbidden) {
        List<Scalar> pushed = new ArrayList<>();
        List<Scalar> kept = new ArrayList<>();
        FilterSize size = new FilterSize();
        for (Scalar conjunct : conjuncts) {

            AttributePaths paths = AttributePaths.of(List.of(conjunct));
            boolean pushable = Pushable.test(conjunct)
                    && target.covers(paths)
                    && !paths.leadIntoKeyOf(target.table().description().definition())
                    && (forbidden == null || paths.attributes().stream().noneMatch(forbidden::contains))
                    && size.take(conjunct);
            (pushable ? pushed : kept).add(conjunct);
        }
        return new PredicateSplit(PredicateSimplifier.conjunction(pushed), PredicateSimplifier.conjunction(kept));
    }

    /** The conjuncts that a path has not consumed. */
    static List<Scalar> without(List<Scalar> conjuncts, Set<Scalar> consumed) {
        return conjuncts.stream()
                .filter(conjunct -> !consumed.contains(conjunct))
                .toList();
    }

    /** The same with some conjuncts of the filter in the remainder. */
    PredicateSplit keeping(Predicate<Scalar> isKept) {
        List<Scalar> pushed = new ArrayList<>(conjuncts(filter));
        List<Scalar> kept = Stream.concat(
                        conjuncts(remainder).stream(), pushed.stream().filter(isKept))
                .toList();
        return pushed.removeIf(isKept)
                ? new PredicateSplit(PredicateSimplifier.conjunction(pushed), PredicateSimplifier.conjunction(kept))
                : this;
    }

    static List<Scalar> conjuncts(@Nullable Scalar predicate) {
        return predicate == null ? List.of() : PredicateSimplifier.conjunctsOf(predicate);
    }

    boolean isEmpty() {
        return filter == null && remainder == null;
    }

    AttributePaths remainderPaths() {
        return AttributePaths.of(remainder == null ? List.of() : List.of(remainder));
    }
}
