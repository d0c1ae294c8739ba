package io.partita.planner.writes.schema.change;

import io.partita.engine.api.CallerRights;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Finds what would refuse one of several tables of a DROP or TRUNCATE, before the first of them has lost its rows. */
public final class RemovalObstacles {

    private final Settling settling;

    RemovalObstacles(Settling settling) {
        this.settling = settling;
    }

    /**
     * Fails if a table is protected, or the user may not drop it.
     *
     * @param prefix that the name of the table lacks
     * @param refusal begins the message, and ends with the name of the table
     */
    public static void requireDroppable(TableDefinition table, String prefix, CallerRights rights, String refusal) {
        if (table.settings().deletionProtected()) {
            throw StoreException.validation(
                    refusal + " is protected against deletion; first turn that off with an SDK's UpdateTable of "
                            + prefix + table.name());
        }
        requireRights(prefix + table.name(), rights, refusal + " may not be dropped", "DeleteTable");
    }

    /**
     * Fails if the archive cannot take the last backup of a table.
     *
     * @param outcome begins the message
     */
    public static void requireArchive(ItemStore store, String table, String outcome) {
        try {
            store.backups().checkDrop(table);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.NOT_SUPPORTED) {
                throw new StoreException(failure.code(), outcome + ": " + failure.getMessage(), failure);
            }
        }
    }

    /** A draft needs no check, because it takes its whole statement back. */
    void checkDrop(List<Plan.DroppingTable> plans) {
        ChangeContext context = settling.context();
        if (context.execution().isInDraft()) {
            return;
        }
        List<Lock> locks = new ArrayList<>();
        Set<String> gone = new HashSet<>();
        for (Plan.DroppingTable plan : plans) {
            SqlTable table = gone.add(plan.table()) ? settling.idle(plan.table(), TableIntent.DEFINE) : null;
            if (table != null) {
                requireDroppable(table.definition(), prefix(), rights(table), refusal(table));
                for (String name : changedRecords(table, plan, gone)) {
                    requireRights(
                            prefix() + name,
                            context.store().rights(name),
                            refusal(table) + " may not be dropped",
                            "TagResource");
                }
                requireArchive(context.store(), table.name(), "no table has changed");
                locks.addAll(OpenWriters.locks(table, TableRules.NONE));
            }
        }
        context.writers().await(locks.stream().distinct().toList(), () -> {});
    }

    /** The tables whose schema records a drop changes, after the earlier drops of its statement. */
    private Set<String> changedRecords(SqlTable table, Plan.DroppingTable plan, Set<String> gone) {
        Set<String> changed = RelatedTables.parents(table.rules(), table.name());
        changed.removeAll(gone);
        boolean takesLease = !changed.isEmpty()
                || (table.rules().guards() != null
                        && !table.rules().lackGuards(table.description().created()));
        changed.removeIf(name -> {
            SqlTable parent = settling.idle(name, TableIntent.DEFINE);
            return parent == null || !parent.rules().referrers().contains(table.name());
        });
        plan.followers().stream()
                .map(PendingChange.Follower::table)
                .filter(child -> !gone.contains(child))
                .forEach(changed::add);
        if (takesLease) {
            changed.add(table.name());
        }
        return changed;
    }

    /** Policies and SDKs know a table by its whole name. */
    private String prefix() {
        return settling.context().catalog().databases().wholePrefix();
    }

    void checkTruncate(List<String> names) {
        for (SqlTable table : idle(names)) {
            CallerRights rights = rights(table);
            String refusal = refusal(table) + " may not be emptied";
            if (!table.definition().settings().stream().isOn()) {
                requireRights(prefix() + table.name(), rights, refusal, "DeleteTable", "CreateTable");
            }
            if (!rights.denied().isEmpty()
                    && Truncation.recordsDeletions(settling.context().store(), table)) {
                requireRights(prefix() + table.name(), rights, refusal, "Scan", "BatchWriteItem");
            }
        }
    }

    /** A single table needs no check, and a draft takes its whole statement back. */
    private List<SqlTable> idle(List<String> names) {
        return names.size() < 2 || settling.context().execution().isInDraft()
                ? List.of()
                : names.stream()
                        .map(name -> settling.idle(name, TableIntent.DEFINE))
                        .filter(Objects::nonNull)
                        .toList();
    }

    /** The catalog may still have the rights from before a grant. */
    private CallerRights rights(SqlTable table) {
        return settling.context().store().rights(table.name());
    }

    private static String refusal(SqlTable table) {
        return "no table has changed, because \"" + table.name() + '"';
    }

    private static void requireRights(String table, CallerRights rights, String refusal, String... actions) {
        for (String action : actions) {
            if (rights.denied().contains(action)) {
                throw new StoreException(
                        ErrorCode.ACCESS_DENIED,
                        refusal + " by this user, who needs dynamodb:" + action + " on " + table);
            }
        }
    }
}
