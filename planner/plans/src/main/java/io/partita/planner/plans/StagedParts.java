package io.partita.planner.plans;

import io.partita.parser.syntax.ConstraintClause.Action;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.path.AccessPath;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether the parts of a statement can run one after the other, each on what the earlier ones have written. */
public final class StagedParts {
    private StagedParts() {}

    /** Whether no part reads or writes a table that an earlier one may have changed, be it by the action of a foreign key. */
    public static boolean areApart(Plan.Staged statement) {
        Set<String> written = new HashSet<>();
        boolean mayCascade = false;
        for (Plan part : statement.parts()) {
            if (!(part instanceof Plan.Reading || part instanceof Plan.Writing)) {
                return false;
            }
            for (SqlTable table : tables(part).toList()) {
                if (written.contains(table.name()) || (mayCascade && followsParents(table))) {
                    return false;
                }
            }
            if (part instanceof Plan.Writing writing) {
                SqlTable table = writing.write().table();
                written.add(table.name());
                mayCascade |= !writing.write().failsOnDuplicates()
                        && !table.rules().referrers().isEmpty();
            }
        }
        return true;
    }

    private static boolean followsParents(SqlTable table) {
        return table.rules().all(ForeignKey.class).stream()
                .anyMatch(key -> key.onDelete() != Action.NO_ACTION || key.onUpdate() != Action.NO_ACTION);
    }

    private static Stream<SqlTable> tables(Plan part) {
        if (part instanceof Plan.Writing writing) {
            return Stream.concat(
                    Stream.of(writing.write().table()),
                    writing.write().queries().flatMap(StagedParts::tables));
        }
        return ((Plan.Reading) part)
                .accesses().all().stream()
                        .flatMap(access -> access.path().targets().stream())
                        .map(AccessPath.Target::table);
    }
}
