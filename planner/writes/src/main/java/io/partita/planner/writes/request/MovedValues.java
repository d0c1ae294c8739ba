package io.partita.planner.writes.request;

import io.partita.engine.api.expression.Path;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.ScalarPaths;
import java.util.ArrayList;
import java.util.List;

/**
 * The paths that an update removes. {@code SET a = b REMOVE b} moves a value, so an item without {@code b} has nothing to move and keeps
 * its {@code a}.
 */
record MovedValues(List<Path> removed) {
    static final MovedValues NONE = new MovedValues(List.of());

    /** A generated column is removed only to be computed again. */
    static MovedValues of(SqlTable table, List<Assignment> assignments) {
        List<Path> removed = new ArrayList<>(0);
        for (Assignment assignment : assignments) {
            if (assignment instanceof WritePlan.Remove remove
                    && !table.rules()
                            .declarations()
                            .generated()
                            .containsKey(remove.path().attribute())) {
                removed.add(remove.path());
            }
        }
        return removed.isEmpty() ? NONE : new MovedValues(removed);
    }

    /** The paths that a value reads, and that the update removes alone or with their parent. */
    List<Path> sourcesOf(Scalar value) {
        if (removed.isEmpty()) {
            return List.of();
        }
        List<Path> read = new ArrayList<>();
        ScalarPaths.collect(value, read);
        return read.stream()
                .filter(path -> removed.stream().anyMatch(gone -> isWithin(path, gone)))
                .distinct()
                .toList();
    }

    private static boolean isWithin(Path path, Path outer) {
        int depth = outer.steps().size();
        return path.attribute().equals(outer.attribute())
                && path.steps().size() >= depth
                && path.steps().subList(0, depth).equals(outer.steps());
    }
}
