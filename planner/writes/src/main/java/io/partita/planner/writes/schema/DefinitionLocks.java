package io.partita.planner.writes.schema;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.system.SystemTable;
import io.partita.parser.syntax.Statement.Dependents;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.UsedDefinitions;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.Permitted;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.writes.lock.TransactionLocks;
import io.partita.planner.writes.transaction.Transaction;
import io.partita.planner.writes.transaction.Transactions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The locks of one definition. No other client sees its result before the commit, so a draft keeps them until it ends. The caller locks a plan, binds
 * the statement again if that is due, and executes it before it closes this.
 *
 * <ul>
 *   <li>A name that the definition makes or drops is locked alone, and one that it uses is shared: see {@link NameLocks}.
 *   <li>A new view locks its tables against definitions, but not against writes.
 * </ul>
 */
public final class DefinitionLocks implements AutoCloseable {
    private final Transactions transactions;
    private final @Nullable Transaction draft;
    private final SqlCatalog catalog;
    private final Execution execution;
    private final Set<Lock> asked = new HashSet<>();
    private @Nullable TransactionLocks own;

    public DefinitionLocks(Transactions transactions, SqlCatalog catalog, Execution execution) {
        this.transactions = transactions;
        this.draft = transactions.outer();
        this.catalog = catalog;
        this.execution = execution;
    }

    /** Takes the locks of a plan, and returns whether any is new. After a wait, the catalog has forgotten what it knew. */
    public boolean lock(Plan.Defining plan, UsedDefinitions used) {
        if (!catalog.capabilities().hasGate()) {
            return false;
        }
        NameLocks all = new NameLocks(plan, used, catalog);
        List<Lock> names = all.locks().filter(asked::add).toList();
        if (names.isEmpty()) {
            return false;
        }
        try {
            plan.steps().forEach(this::lockTables);
            // A client of a server may have an older copy of a type, or of the tables that use it.
            if (owner().lockNames(names, execution)
                    || ((draft != null || !catalog.watch().isInProcess()) && all.hasType())) {
                catalog.invalidateAll();
            } else if (draft != null || all.usesSequence() || all.defined().anyMatch(this::isOfSequence)) {
                // Another client may have committed since the binding. The catalog notices that for no sequence, and
                // that of a draft for nothing.
                catalog.invalidate(SystemTable.VIEWS.tableName());
            }
            return true;
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    private boolean isOfSequence(String name) {
        return execution.options().has(Meaning.EXACT_NAMES)
                && Permitted.answer(() -> catalog.sequences().find(name))
                        .findAny()
                        .isPresent();
    }

    /** A change locks its table later, perhaps under another owner. It waits for other drafts here, so that it holds no name that they may need. */
    private void lockTables(Plan.Defining step) {
        if (step instanceof Plan.CreatingView creating && draft != null) {
            creating.tables().forEach(table -> lockTable(table.name()));
        } else {
            int before = owner().mark();
            if (step instanceof Plan.ChangingTable changing) {
                lockTable(changing.before().name());
            } else if (step instanceof Plan.DroppingTable dropping
                    && dropping.dependents() != Dependents.IGNORE
                    && catalog.hasTable(dropping.table())) {
                lockTable(dropping.table());
            }
            owner().releaseSince(before, lock -> true);
        }
    }

    private void lockTable(String table) {
        if (StoredNames.isTemporary(table)
                || (draft != null ? draft.owns(table) : execution.lockedTables().contains(table))) {
            return;
        }
        try {
            owner().lockIfAllowed(new Lock(table, null, LockMode.SHARE_UPDATE_EXCLUSIVE), execution);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
        }
    }

    private TransactionLocks owner() {
        if (draft == null && own == null) {
            own = transactions.newLocks();
        }
        return draft == null ? own : draft.locking().locks();
    }

    @Override
    public void close() {
        if (own != null) {
            own.close();
        }
    }
}
