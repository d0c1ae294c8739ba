package io.partita.planner.execute.lock;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.execute.read.Contention;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The locks of one transaction. One thread at a time acquires them; any thread may renew or end them. */
public final class LockOwner {
    /** How long a transaction waits before it looks for a deadlock, and again between two looks. */
    private static final Duration DEADLOCK_CHECK = Duration.ofMillis(500);

    private static final int MOST_RACES = 3;

    private final RowLocks table;
    private final String owner;

    /** Whether each lock is exclusive, by its id. */
    private final Map<String, Boolean> held = new LinkedHashMap<>();

    private @Nullable String awaited;
    private long versions;
    private boolean isRenewed = true;

    LockOwner(RowLocks table, String owner) {
        this.table = table;
        this.owner = owner;
    }

    /** How many locks it holds. */
    public synchronized int count() {
        return held.size();
    }

    /** Whether it holds the lock of a row, in any mode. */
    public boolean holds(String tableName, PrimaryKey key) {
        return holds(LockItem.id(tableName, key));
    }

    private synchronized boolean holds(String id) {
        return held.containsKey(id);
    }

    /**
     * Locks a row.
     *
     * @param waiting the pauses while other transactions hold the lock
     * @return false if they still hold it when the pauses are over
     * @throws QueryException DEADLOCK, which ends all locks of this owner; TRANSACTION_CONFLICT if it has lost this lock
     */
    public boolean acquire(String tableName, PrimaryKey key, boolean exclusively, Contention waiting) {
        String id = LockItem.id(tableName, key);
        // Most locks are free, so the first attempt does not read.
        if (!holds(id) && tryTake(LockItem.free(id), exclusively)) {
            return true;
        }
        try {
            Duration nextCheck = waiting.waited().plus(DEADLOCK_CHECK);
            // A lock that looks free may be taken at the same moment. That is no reason to give up at once.
            int races = 0;
            for (LockItem lock = read(id); !tryTake(lock, exclusively); lock = read(id)) {
                boolean isRace = admits(lock, lock.rivals(owner, table.now()), exclusively) && races++ < MOST_RACES;
                if (!isRace && !waiting.pause()) {
                    return false;
                } else if (waiting.waited().compareTo(nextCheck) >= 0) {
                    nextCheck = waiting.waited().plus(DEADLOCK_CHECK);
                    checkDeadlock(id);
                }
            }
            return true;
        } finally {
            announce(null);
        }
    }

    /** At an endpoint, a table that another client is creating is not found yet. */
    private LockItem read(String id) {
        try {
            return table.read(id);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
            return LockItem.free(id);
        }
    }

    private static boolean admits(LockItem lock, Map<String, LockItem.Lease> rivals, boolean exclusively) {
        return rivals.isEmpty() || !(exclusively || lock.isExclusive());
    }

    private synchronized boolean tryTake(LockItem lock, boolean exclusively) {
        Boolean mode = held.get(lock.id());
        if (!isRenewed) {
            throw lost("the transaction has ended, or has given up its locks");
        } else if (mode != null && !lock.holders().containsKey(owner)) {
            throw lost("a lock of the transaction has expired");
        } else if (mode != null && (mode || !exclusively)) {
            return true;
        }
        Map<String, LockItem.Lease> rivals = lock.rivals(owner, table.now());
        if (!admits(lock, rivals, exclusively)
                || !table.tryWrite(lock.take(owner, lease(), exclusively, rivals, nextVersion()))) {
            return false;
        }
        held.put(lock.id(), exclusively);
        table.watch(this);
        return true;
    }

    private static QueryException lost(String cause) {
        return new QueryException(QueryErrorCode.TRANSACTION_CONFLICT, cause + "; roll it back and run it again");
    }

    /** Of the owners in a cycle, only the one with the greatest id finds it, because each follows only smaller ones. */
    private void checkDeadlock(String id) {
        if (count() == 0) {
            return;
        }
        announce(id);
        Set<String> visited = new HashSet<>();
        Deque<String> open = new ArrayDeque<>();
        for (LockItem lock = read(id); lock != null; lock = open.isEmpty() ? null : read(open.remove())) {
            if (!visited.isEmpty() && lock.holders().containsKey(owner)) {
                giveWay();
            }
            lock.rivals(owner, table.now()).forEach((rival, lease) -> {
                if (rival.compareTo(owner) < 0 && lease.awaits() != null && visited.add(rival)) {
                    open.add(lease.awaits());
                }
            });
        }
    }

    /** The locks stay in the list, so that a commit fails on their conditions. */
    private synchronized void giveWay() {
        isRenewed = false;
        release(held);
        throw new QueryException(
                QueryErrorCode.DEADLOCK,
                "transactions wait for each other's locks, and this one has given up all of its own; roll it back and run it"
                        + " again, and lock rows in the same order everywhere");
    }

    private synchronized void announce(@Nullable String id) {
        if (!Objects.equals(awaited, id)) {
            awaited = id;
            renew();
        }
    }

    synchronized void renew() {
        if (isRenewed) {
            LockItem.Lease lease = lease();
            String version = nextVersion();
            table.writeQuietly(held.keySet().stream()
                    .map(id -> LockItem.renew(id, owner, lease, version))
                    .toList());
        }
    }

    private LockItem.Lease lease() {
        return new LockItem.Lease(table.now() + RowLocks.LEASE.toMillis(), awaited);
    }

    private String nextVersion() {
        return owner + "/" + ++versions;
    }

    /** Ends the lock of a row on which the transaction does not depend. */
    public synchronized void release(String tableName, PrimaryKey key) {
        String id = LockItem.id(tableName, key);
        Boolean mode = held.remove(id);
        if (mode != null) {
            release(Map.of(id, mode));
        }
    }

    private void release(Map<String, Boolean> locks) {
        table.writeQuietly(releases(locks));
        deleteFree(locks);
    }

    private List<WriteRequest> releases(Map<String, Boolean> locks) {
        String version = nextVersion();
        return locks.entrySet().stream()
                .map(lock -> LockItem.release(lock.getKey(), owner, lock.getValue(), version))
                .toList();
    }

    private void deleteFree(Map<String, Boolean> locks) {
        table.writeQuietly(locks.keySet().stream()
                .filter(id -> !locks.get(id))
                .map(LockItem::deleteIfFree)
                .toList());
    }

    /** Stops the renewals, and returns the writes with which a commit ends the locks. They fail if a lock is lost. */
    public synchronized List<WriteRequest> endInCommit() {
        isRenewed = false;
        return releases(held);
    }

    /** The commit has made the writes of {@link #endInCommit}. */
    public synchronized void committed() {
        deleteFree(held);
        held.clear();
    }

    /** Ends all locks that it still holds, and takes no more. */
    public synchronized void close() {
        isRenewed = false;
        table.forget(this);
        release(held);
        held.clear();
    }
}
