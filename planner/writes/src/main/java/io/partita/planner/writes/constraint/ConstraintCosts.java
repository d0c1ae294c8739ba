package io.partita.planner.writes.constraint;

import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.plans.WritePlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What EXPLAIN says that the constraints of a table add to each row of a write. */
public final class ConstraintCosts {
    private ConstraintCosts() {}

    public static List<String> of(WritePlan write) {
        SqlTable table = write.table();
        Set<String> assigned = write.assigned();
        boolean deletes = !write.inserts() && assigned.isEmpty();
        boolean concernsAll = write.inserts() || deletes || Watched.movesRows(write);
        List<String> costs = new ArrayList<>();
        for (TableConstraint constraint : table.rules().constraints()) {
            String cost = constraint.isEnforced()
                            && (concernsAll || !Collections.disjoint(assigned, columns(table, constraint)))
                    ? cost(constraint, !write.inserts(), !deletes)
                    : null;
            if (cost != null) {
                costs.add(constraint.name() + ": " + cost);
            }
        }
        if ((write.inserts() || Watched.movesRows(write)) && Watched.comparesTimes(write)) {
            costs.add(TableKeys.keyName(table.definition())
                    + (table.hasSeveralKeys()
                            ? ": a check for the same time in its other forms"
                            : ": a check for the same time as a local time or an instant"));
        }
        boolean mayBeReferenced = deletes
                || Watched.movesRows(write)
                || table.rowRules().uniques().values().stream()
                        .anyMatch(key -> !Collections.disjoint(assigned, key.attributes()));
        if (mayBeReferenced) {
            table.rules()
                    .referrers()
                    .forEach(child -> costs.add("foreign keys of " + child
                            + ": 1 read, 1 query and 1 write each, and the rows of their actions"));
        }
        if (Watched.concerns(write)) {
            costs.add("each row is read first, and written in a transaction"
                    + (write.failsOnDuplicates() ? "; with autocommit, a single row skips the reads if it can" : ""));
        }
        return costs;
    }

    private static Collection<String> columns(SqlTable table, TableConstraint constraint) {
        if (constraint instanceof TableConstraint.ForeignKey key) {
            return key.columns();
        }
        return constraint instanceof TableConstraint.Check check
                ? RuleText.columns(check.condition())
                : table.rowRules().uniques().get(constraint.name()).attributes();
    }

    private static @Nullable String cost(TableConstraint constraint, boolean hasOld, boolean hasNew) {
        if (constraint instanceof TableConstraint.Check) {
            return hasNew ? "evaluated in the driver" : null;
        }
        int items = (hasOld ? 1 : 0) + (hasNew ? 1 : 0);
        int writes = constraint instanceof TableConstraint.ForeignKey key
                ? (key.hasLinks() ? items : 0) + (hasNew ? 1 : 0)
                : constraint.id() == TableConstraint.NO_GUARDS ? 0 : items;
        String parent =
                constraint instanceof TableConstraint.ForeignKey key && hasNew ? ", 1 check of " + key.parent() : "";
        int reads = constraint instanceof TableConstraint.Unique ? items : hasNew ? 1 : 0;
        return writes == 0
                ? null
                : (reads == 0 ? "" : counted(reads, "read") + ", ") + counted(writes, "write") + parent;
    }

    private static String counted(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
