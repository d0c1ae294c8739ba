package io.partita.planner.writes.schema.change;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.partita.engine.api.CallLimit;
import io.partita.engine.api.CallerRights;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.table.SchemaAttempts;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.PendingChange.Steps;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Workers;
import io.partita.planner.writes.lock.TransactionLocks;
import io.partita.planner.writes.transaction.Transactions;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The leases by which a draft keeps all other writers from its tables. Each is an ordinary change that has done nothing, so any
 * client can end it if the draft's process dies. One thread takes them, and any thread may renew or end them.
 */
public final class TableHolds implements AutoCloseable {

    private final SqlCatalog catalog;
    private final InstantSource clock;
    private final Workers workers;
    private final Transactions transactions;
    private final Supplier<TransactionLocks> locks;
    private final Journals journals;
    private final Map<String, ChangeLease> leases = new HashMap<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Runnable renewal = this::renew;
    private @Nullable DraftHeartbeat heartbeat;
    private boolean isClosed;
    private boolean isCommitting;
    private volatile Runnable otherRenewal = () -> {};

    /**
     * Holds nothing yet.
     *
     * @param locks of the draft's own transaction, with which it waits for others so that a deadlock shows.
     */
    public TableHolds(
            SqlCatalog catalog,
            InstantSource clock,
            Workers workers,
            Transactions transactions,
            Supplier<TransactionLocks> locks,
            Journals journals) {
        this.catalog = catalog;
        this.clock = clock;
        this.workers = workers;
        this.transactions = transactions;
        this.locks = locks;
        this.journals = journals;
    }

    ChangeContext context(Execution execution) {
        ReadContext reads = new ReadContext(transactions.store(), workers, Arguments.NONE, execution);
        return new ChangeContext(catalog, clock, reads, new OpenWriters(transactions::newLocks, reads), journals);
    }

    /**
     * Refuses a table on which the user lacks a right.  The store could say so only at the commit.
     *
     * @throws StoreException ACCESS_DENIED
     */
    public void requireOwner(String table) {
        if (!GuardOwners.isGuardTable(table)
                && catalog.rights(GuardOwners.original(table)).denied().contains(CallerRights.OWNING)) {
            throw new StoreException(
                    ErrorCode.ACCESS_DENIED,
                    "a transaction with definitions or very many rows needs the permissions to read, write, create, alter and drop all of \""
                            + table + "\"; grant them, or run the statement by itself and on fewer rows");
        }
    }

    /** Waits until the commit of another draft has left a table. */
    public void awaitCommit(String table, Execution execution) {
        new Settling(context(execution)).idle(GuardOwners.original(table), TableIntent.DEFINE);
    }

    /** Takes a table after the transactions that have locked or written its rows have ended. Returns the table as it was just before. */
    public TableDescription take(String name, Execution execution) {

        requireOwner(name);
        Settling settling = new Settling(context(execution));
        locks.get()
                .makeOthersWait(new Lock(name, null, LockMode.EXCLUSIVE), new Contention(workers.pause(), execution));
        return SchemaAttempts.repeat(() -> {
            SqlTable table = settling.idle(name, TableIntent.DEFINE);
            if (table == null) {
                throw QueryException.unknownTable(name);
            } else if (table.definition().settings().replication().isGlobal()) {
                throw new QueryException(
                        QueryErrorCode.NOT_SUPPORTED,
                        "a transaction cannot hold the global table \"" + name
                                + "\" against its other regions; run the statement by itself and on fewer rows");
            }
            if (table.rules().guards() != null) {
                // A transaction that has deleted a parent has written these guards.
                locks.get().lockIfAllowed(new Lock(table.rules().guards().name(), null, LockMode.EXCLUSIVE), execution);
            }
            return locked(() -> hold(table));
        });
    }

    private TableDescription hold(SqlTable table) {
        if (isClosed) {
            throw lost(table.name());
        }
        Execution own = Execution.of(SessionOptions.DEFAULT);
        if (heartbeat == null) {
            heartbeat = new DraftHeartbeat(randomUuid().toString(), transactions.newLocks(), waiting(own));
        }
        ChangeLease lease = new ChangeLease(context(own), table, true, heartbeat.nextOwner());
        try {
            lease.hold(Steps.undoing(
                    List.of(), false, List.of(), table.definition().schema()));
            IndexWork.requireSame(table, lease.table());
        } catch (StoreException | QueryException failure) {
            lease.close();
            throw failure;
        }
        leases.put(table.name(), lease);
        transactions.locks().watch(renewal);
        return table.description();
    }

    /** Returns the schema versions of the held tables, by which the commit proves that it still has them. A renewal would change them, so none follows. */
    public Map<String, Long> lastVersions() {
        return locked(() -> {
            renewLeases();
            isCommitting = true;
            return Map.copyOf(Maps.transformValues(
                    leases, lease -> lease.table().description().schemaStatus().version()));
        });
    }

    /** Forgets the leases that a commit has replaced together with their tables. */
    public void forget(Publication publication) {
        locked(() -> {
            for (Publication.Replacement table : publication.tables()) {
                try (ChangeLease lease = leases.remove(table.origin())) {
                    if (lease != null) {
                        lease.forget();
                    }
                }
            }
            return leases;
        });
    }

    /** Renews something else together with the leases, until it is closed. */
    public void renewAlso(Runnable other) {
        otherRenewal = other;
        locked(() -> {
            if (!isClosed) {
                transactions.locks().watch(renewal);
            }
            return leases;
        });
    }

    public UUID randomUuid() {
        return catalog.randomUuid();
    }

    public Contention waiting(Execution execution) {
        return new Contention(workers.pause(), execution);
    }

    private static QueryException lost(String table) {
        return new QueryException(
                QueryErrorCode.TRANSACTION_CONFLICT,
                "the transaction has lost its hold on \"" + table
                        + "\"; nothing was committed. Run the whole transaction again");
    }

    private void renew() {
        otherRenewal.run();
        renewLeases();
    }

    private void renewLeases() {
        locked(() -> {
            boolean areKept = isCommitting || (heartbeat != null && heartbeat.standsForLeases());
            for (ChangeLease lease : areKept ? List.<ChangeLease>of() : leases.values()) {
                try {
                    lease.keep();
                } catch (StoreException | QueryException lostOrUnreachable) {
                    // The lease expires, and a commit finds that out.
                }
            }
            return leases;
        });
    }

    /** A write of a lease that is cut off would leave its table held until the lease expires. */
    private <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return CallLimit.none().apply(action::get);
        } finally {
            lock.unlock();
        }
    }

    public Set<String> tables() {
        return locked(() -> Set.copyOf(leases.keySet()));
    }

    /** Gives all other tables back than these. */
    public void retain(Set<String> tables) {
        locked(() -> {
            for (String name : Sets.difference(leases.keySet(), tables).immutableCopy()) {
                try (ChangeLease lease = leases.remove(name)) {
                    lease.end(lease.steps().schema(), false);
                } catch (StoreException | QueryException lostOrUnreachable) {
                    // The lease expires.
                }
            }
            return leases;
        });
    }

    @Override
    public void close() {
        locked(() -> {
            isClosed = true;
            transactions.locks().forget(renewal);
            retain(Set.of());
            if (heartbeat != null) {
                heartbeat.close();
            }
            return leases;
        });
    }
}
