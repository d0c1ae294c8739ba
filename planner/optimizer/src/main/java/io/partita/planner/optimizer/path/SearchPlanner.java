package io.partita.planner.optimizer.path;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.optimizer.normal.NormalForm;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.plans.WritePlan.Guard;
import io.partita.planner.plans.WritePlan.Search;
import io.partita.planner.plans.path.AccessChoice;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.AttributePaths;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** How the items are found that an UPDATE or DELETE without a key is for: as a SELECT of their keys would find them. */
public final class SearchPlanner {
    private final BoundStatement.Searching write;
    private final SqlTable table;
    private final Estimator estimator;

    public SearchPlanner(BoundStatement.Searching write, Estimator estimator) {
        this.write = write;
        this.table = write.table();
        this.estimator = estimator;
    }

    public WritePlan plan() {
        Guard guard = write.guard();
        List<Assignment> assignments = write.assignments();
        TableAccess access = write.hints().access(choose(guard));
        Search search = new Search(access, movesItems(access.path(), assignments));
        return assignments.isEmpty()
                ? new WritePlan.DeleteEach(table, search, guard, write.returned())
                : new WritePlan.UpdateEach(table, search, assignments, guard, write.returned());
    }

    private AccessChoice choose(Guard guard) {
        List<Scalar> output = new ArrayList<>();
        table.description()
                .definition()
                .key()
                .attributes()
                .forEach(attribute -> output.add(new Scalar.Attribute(Path.of(attribute.name()))));
        guard.unchanged().forEach(attribute -> output.add(new Scalar.Attribute(Path.of(attribute))));
        AccessRequest request = new AccessRequest(
                table,
                null,
                new NormalForm(estimator).conjuncts(guard.conjuncts()),
                AttributePaths.of(output),
                AttributePaths.of(List.of()),
                List.of(),
                null,
                false,
                write.hints().rules());
        try {
            return AccessPathChooser.choose(request, estimator);
        } catch (QueryException refused) {
            throw BindingRefusals.at(refused, write.position());
        }
    }

    /** Whether items that are written may move to where the index will be read only later, and be found again there. */
    private boolean movesItems(AccessPath path, List<Assignment> assignments) {
        Set<String> assigned = new HashSet<>();
        assignments.forEach(assignment -> assigned.add(assignment.path().attribute()));
        if (table.entity() != null) {
            assigned.addAll(table.entity().keys().stream()
                    .filter(key -> table.entity().sourcesOf(key).anyMatch(assigned::contains))
                    .toList());
        }
        table.rowRules().packed().forEach((attribute, key) -> {
            if (!Collections.disjoint(assigned, key.attributes())) {
                assigned.add(attribute);
            }
        });
        if (assigned.stream().anyMatch(table.definition().key()::contains)) {
            return true;
        }
        for (IndexDefinition index : table.description().definition().indexes()) {
            boolean moves =
                    index.key().attributes().stream().anyMatch(attribute -> assigned.contains(attribute.name()));
            if (moves && reads(path, index.name())) {
                return true;
            }
        }
        return false;
    }

    private static boolean reads(AccessPath path, String index) {
        return path.targets().stream().anyMatch(target -> index.equals(target.index()));
    }
}
