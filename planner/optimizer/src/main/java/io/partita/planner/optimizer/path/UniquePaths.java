package io.partita.planner.optimizer.path;

import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.optimizer.estimate.IndexTrust;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.KeyMatch;
import io.partita.planner.plans.path.KeyMatcher;
import io.partita.planner.plans.path.PackedTerms;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.KnownValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the unique constraints for whose columns a request gives values. */
final class UniquePaths {
    private UniquePaths() {}

    /** Guards are read strongly, so they also stand in for an index that a write must not use. */
    static List<AccessPath.UniqueLookup> of(AccessRequest request, Estimator estimator) {
        SqlTable table = request.table();
        if (!estimator.trust().coversAllWriters(table)) {
            return List.of();
        }
        return of(
                request,
                estimator,
                estimator.trust() == IndexTrust.ONLY_NAMED ? guarded(table.rules()) : table.unindexedUniques());
    }

    private static List<TableConstraint.Unique> guarded(TableRules rules) {
        return rules.all(TableConstraint.Unique.class).stream()
                .filter(unique -> rules.guards() != null
                        && rules.change() == null
                        && unique.id() != TableConstraint.NO_GUARDS
                        && unique.condition() == null)
                .toList();
    }

    /** The lookup of one value by any constraint that has guards. */
    static Optional<AccessPath.UniqueLookup> ofOneValue(AccessRequest request, KnownValues known) {
        return of(request, known, guarded(request.table().rules())).stream()
                .filter(lookup -> lookup.values().stream()
                        .allMatch(values -> KeyMatch.isOne(values) && !LookedUp.isIn(values.get(0))))
                .findFirst();
    }

    private static List<AccessPath.UniqueLookup> of(
            AccessRequest request, KnownValues known, List<TableConstraint.Unique> uniques) {
        List<AccessPath.UniqueLookup> lookups = new ArrayList<>();
        if (request.index() != null
                || request.rules().onlyIndex() != null
                || request.rules().namedOnly()) {
            return lookups;
        }
        SqlTable table = request.table();
        PackedTerms terms = new PackedTerms(request.conjuncts(), known);
        for (TableConstraint.Unique unique : uniques) {
            KeyParts key = table.rowRules().uniques().get(unique.name());
            List<List<Scalar>> values = key.parts().stream()
                    .map(part -> terms.equalValues(part, key.nullsAreEqual()))
                    .toList();
            if (values.stream().noneMatch(List::isEmpty) && (values.size() == 1 || !KeyMatcher.areTooMany(values))) {
                lookups.add(new AccessPath.UniqueLookup(table, unique, values));
            }
        }
        return lookups;
    }
}
