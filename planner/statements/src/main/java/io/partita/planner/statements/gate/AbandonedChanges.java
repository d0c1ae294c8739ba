package io.partita.planner.statements.gate;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.Gate;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.lease.Leases;
import io.partita.engine.api.pace.GrowingPause;
import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.schema.change.ChangeRecovery;
import io.partita.planner.writes.schema.change.DraftHeartbeat;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Watches the leases of all changes and commits of an engine, and ends those whose owners have died. So a table does not wait for a client that has
 * the rights for that. The steps of several nodes may overlap, because a takeover is a compare-and-set. Safe to share between threads.
 */
final class AbandonedChanges {
    private static final System.Logger LOG = System.getLogger(AbandonedChanges.class.getName());

    /** A failed attempt lengthens the next wait, so that two nodes do not keep taking slow work from each other. */
    private static final GrowingPause AFTER_FAILURES = GrowingPause.ofMillis(2_000, 300_000);

    private final ItemStore engine;
    private final Function<String, GateCatalog> catalogs;

    private final Map<String, Integer> failures = new HashMap<>();
    private long steps;

    /** The steps are its clock, so a pause of this process lets no lease expire. */
    private final Leases<String> leases = new Leases<>(() -> steps * Gate.RECOVERY_PAUSE.toNanos());

    AbandonedChanges(ItemStore engine, Function<String, GateCatalog> catalogs) {
        this.engine = engine;
        this.catalogs = catalogs;
    }

    synchronized void step() {
        steps++;
        Set<String> changing = new HashSet<>();
        for (TableDefinition table : engine.catalogWatch().tables()) {
            // A restore ends the change of its table itself, once that has all its rows.
            if (table.schema().isChanging()
                    && RestoreMark.in(table.rules()) == null
                    && !table.name().startsWith(SystemTable.RESTORING)) {
                changing.add(table.name());
                try {
                    endIfAbandoned(table);
                } catch (QueryException | StoreException | IllegalArgumentException failure) {
                    leases.forget(table.name());
                    if (failures.merge(table.name(), 1, Integer::sum) == 2) {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "The interrupted change of table {0} cannot be ended yet; CHECK TABLE tries it with the rights of its user: {1}",
                                table.name(),
                                failure.getMessage());
                    }
                }
            }
        }
        leases.retain(changing);
        failures.keySet().retainAll(changing);
    }

    private void endIfAbandoned(TableDefinition table) {
        String prefix = GatedTables.prefix(table);
        PendingChange change = TableRules.of(table.schema()).change();
        if (change == null || !table.name().startsWith(prefix)) {
            return;
        }
        String name = table.name().substring(prefix.length());
        if (mayBeAbandoned(prefix, name, change)
                && leases.hasExpired(
                        table.name(), List.of(change.owner(), change.renewed()), patience(table.name(), change))
                && !DraftHeartbeat.keeps(change, engine, prefix)) {
            Execution execution = Execution.of(SessionOptions.DEFAULT);
            catalogs.apply(prefix).recover(name, change, execution);
            engine.catalogWatch().publish();
            execution
                    .warnings()
                    .forEach(warning -> LOG.log(
                            System.Logger.Level.WARNING,
                            "In the interrupted change of table {0}, {1}",
                            table.name(),
                            warning.message()));
        }
    }

    /** A marked table follows its journal. The query that fills a new table may be silent for long, and a copy follows its original. */
    private boolean mayBeAbandoned(String prefix, String name, PendingChange change) {
        if (change.draft() != null) {
            return GatedTables.find(engine, prefix + change.draft().journal()) == null;
        }
        return !ChangeRecovery.isAtWorkInProcess(change)
                && !change.steps().discarded().contains(name)
                && GuardOwners.original(name).equals(name);
    }

    /** A client that has released a change usually goes on with it at once. */
    private Duration patience(String table, PendingChange change) {
        Duration first = change.renewed() == PendingChange.RELEASED && change.draft() == null
                ? Gate.RECOVERY_PAUSE
                : ChangeRecovery.LEASE;
        return failures.containsKey(table) ? first.plus(AFTER_FAILURES.after(failures.get(table))) : first;
    }
}
