package io.partita.planner.optimize.path;

import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.path.AccessChoice;
import io.partita.planner.model.path.AccessPath;
import io.partita.planner.model.path.AccessTarget;
import io.partita.planner.model.path.Candidate;
import io.partita.planner.model.path.CostModel;
import io.partita.planner.model.path.KeyedAccess;
import io.partita.planner.model.path.PathText;
import io.partita.planner.model.path.Reach;
import io.partita.planner.model.predicate.AttributePaths;
import io.partita.planner.model.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Answers an OR by a path for each alternative, where different keys serve them. */
final class UnionPaths {
    private final AccessRequest request;
    private final Function<AccessRequest, AccessChoice> chooser;

    /** @param chooser gives the path of one alternative */
    UnionPaths(AccessRequest request, Function<AccessRequest, AccessChoice> chooser) {
        this.request = request;
        this.chooser = chooser;
    }

    /** The best union that has a narrower reach than another path. */
    Optional<AccessChoice> narrowerThan(Reach reach) {
        return request.conjuncts().stream()
                .filter(KeyedAccess::isSplittable)
                .flatMap(either -> union((Scalar.Call) either, reach).stream())
                .min(Comparator.comparing((AccessChoice choice) -> choice.path().reach())
                        .thenComparing(AccessChoice::estimate));
    }

    private Optional<AccessChoice> union(Scalar.Call either, Reach reach) {
        AttributePaths output = request.output().plus(request.ordering());
        request.table().definition().key().attributes().forEach(attribute -> output.addAttribute(attribute.name()));
        List<AccessChoice> parts = new ArrayList<>();
        for (Scalar alternative : either.operands()) {
            List<Scalar> conjuncts = new ArrayList<>(PredicateSimplifier.conjunctsOf(alternative));
            conjuncts.addAll(PredicateSplit.without(request.conjuncts(), Set.of(either)));
            AccessChoice part = chooser.apply(request.part(conjuncts, output));
            if (part.path().reach().compareTo(reach) >= 0) {
                return Optional.empty();
            }
            parts.add(part);
        }
        AccessPath path = new AccessPath.Union(parts, scan(output));
        return Optional.of(new AccessChoice(
                path,
                null,
                null,
                output.isWhole() ? List.of() : output.projection(),
                !request.sorted(),
                0,
                CostModel.together(parts.stream().map(AccessChoice::estimate).toList()),
                List.of(new Candidate(PathText.describe(path), "chosen")),
                List.of()));
    }

    private AccessChoice scan(AttributePaths output) {
        CostedPath scan = new PathWeighing(request).scan(AccessTarget.of(request.table()));
        AttributePaths read = output.plus(scan.split().remainderPaths());
        return new AccessChoice(
                scan.path(),
                scan.split().filter(),
                scan.split().remainder(),
                read.isWhole() ? List.of() : read.projection(),
                false,
                0,
                scan.estimate(),
                List.of(),
                List.of());
    }
}
