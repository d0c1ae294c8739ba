package io.partita.planner.optimize.path;

import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.constraint.KeyParts;
import io.partita.planner.model.constraint.TableConstraint;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.path.AccessPath;
import io.partita.planner.model.path.KeyMatcher;
import io.partita.planner.model.path.PackedTerms;
import io.partita.planner.model.predicate.KnownValues;
import java.util.ArrayList;
import java.util.List;

/** Finds the unique constraints without an index for whose columns a request gives values. */
final class UniquePaths {
    private UniquePaths() {}

    static List<AccessPath.UniqueLookup> of(AccessRequest request, KnownValues known) {
        List<AccessPath.UniqueLookup> lookups = new ArrayList<>();
        if (request.index() != null
                || request.rules().onlyIndex() != null
                || request.rules().namedOnly()) {
            return lookups;
        }
        SqlTable table = request.table();
        PackedTerms terms = new PackedTerms(request.conjuncts(), known);
        for (TableConstraint.Unique unique : table.unindexedUniques()) {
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
