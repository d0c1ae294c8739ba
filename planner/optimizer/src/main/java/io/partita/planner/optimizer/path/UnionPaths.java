package io.partita.planner.optimizer.path;

import io.partita.planner.plans.path.AccessChoice;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.Estimate;
import io.partita.planner.plans.path.KeyedAccess;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Answers an OR by a path for each alternative, where different keys serve them. */
final class UnionPaths {
    /** Each union takes a choice for each of its alternatives. */
    private static final int MOST_UNIONS = 16;

    private final AccessRequest request;
    private final PathWeighing weighing;
    private final Function<AccessRequest, AccessChoice> chooser;

    /** @param chooser gives the path of one alternative */
    UnionPaths(AccessRequest request, PathWeighing weighing, Function<AccessRequest, AccessChoice> chooser) {
        this.request = request;
        this.weighing = weighing;
        this.chooser = chooser;
    }

    /** The unions that may be better than the paths by one key. */
    List<CostedPath> beside(List<CostedPath> single) {

        return request.conjuncts().stream()
                .filter(KeyedAccess::isSplittable)
                .limit(MOST_UNIONS)
                .flatMap(either -> union((Scalar.Call) either, single).stream())
                .filter(union -> single.stream().noneMatch(path -> isAsGood(path, union)))
                .toList();
    }

    /** The queries of one key follow an OR by themselves, and so does a range its comparison of rows. */
    private static boolean isAsGood(CostedPath single, CostedPath union) {
        boolean followsOr = single.cardinality().ranges() > 1
                || single.cardinality().narrowing().stream().anyMatch(KeyedAccess::isSplittable);
        return followsOr
                && single.path().reach().compareTo(union.path().reach()) <= 0
                && single.path().targets().containsAll(union.path().targets());
    }

    /** A union also reads the keys, by which it tells items apart. */
    static AttributePaths output(AccessRequest request) {
        AttributePaths output = request.output().plus(request.ordering());
        request.table().definition().key().attributes().forEach(attribute -> output.addAttribute(attribute.name()));
        return output;
    }

    private Optional<CostedPath> union(Scalar.Call either, List<CostedPath> single) {
        AttributePaths output = output(request);
        List<AccessChoice> parts = new ArrayList<>();
        for (Scalar alternative : either.operands()) {
            List<Scalar> conjuncts = new ArrayList<>(PredicateSimplifier.conjunctsOf(alternative));
            conjuncts.addAll(PredicateSplit.without(request.conjuncts(), Set.of(either)));
            AccessChoice part = chooser.apply(request.part(conjuncts, output));
            boolean addsNothing = !(part.path() instanceof AccessPath.Nothing)
                    && single.stream()
                            .anyMatch(each -> each.cardinality()
                                    .narrowing()
                                    .containsAll(part.estimate().cardinality().narrowing()));
            if (part.path().reach() == Reach.ALL || addsNothing) {
                return Optional.empty();
            }
            parts.add(part);
        }
        AccessPath path = new AccessPath.Union(parts, ofTable(single, output));
        return Optional.of(new CostedPath(
                AccessTarget.of(request.table()),
                path,
                new PredicateSplit(null, null),
                DeliveredOrder.none(request),
                Estimate.together(parts.stream().map(AccessChoice::estimate).toList())));
    }

    /** The path that needs no index. */
    private AccessChoice ofTable(List<CostedPath> single, AttributePaths output) {
        CostedPath path = single.stream()
                .filter(each -> each.target().index() == null && each.path().reach() == Reach.EQUALITY)
                .findFirst()
                .orElseGet(() -> weighing.scan(AccessTarget.of(request.table())));
        AttributePaths read = output.plus(path.split().remainderPaths());
        return new AccessChoice(
                path.path(),
                path.split().filter(),
                path.split().remainder(),
                read.isWhole() ? List.of() : read.projection(),
                false,
                0,
                path.estimate(),
                List.of(),
                List.of(),
                AccessChoice.Departure.NONE);
    }
}
