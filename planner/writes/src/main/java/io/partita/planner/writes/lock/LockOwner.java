package io.partita.planner.writes.lock;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The items that one transaction or connection holds in the table of locks. One thread at a time acquires them; any thread may renew or end them. */
public final class LockOwner {
    /** How long a transaction waits before it looks for a deadlock, and again between two looks. */
    static final Duration DEADLOCK_CHECK = Duration.ofMillis(500);

    /** Each of them is a write in every renewal. */
    static final int MOST_UNCHECKED = 1_000;

    /** Locks of this age can wait for the next renewal. */
    private static final Duration NEW = Duration.ofSeconds(1);

    private static final int MOST_RACES = 3;

    private final RowLocks table;
    private final String owner;
    private final Supplier<QueryException> onDeadlock;
    private final Runnable renewal = this::renewUnlessNew;

    /** Whether each lock is exclusive, by its id. */
    private final Map<String, Boolean> held = new LinkedHashMap<>();

    /** The ids of the locks that the commit checks. */
    private final Set<String> checked = new HashSet<>();

    /** How often each id was taken without that check. */
    private final Map<String, Integer> unchecked = new HashMap<>();

    private @Nullable String awaited;
    /** No lease of this owner ends before this time. */
    private volatile long safeUntil = Long.MAX_VALUE;

    private long versions;
    private boolean isRenewed = true;

    /** @param onDeadlock is called when this owner is the victim, and makes the failure */
    LockOwner(RowLocks table, String owner, Supplier<QueryException> onDeadlock) {
        this.onDeadlock = onDeadlock;
        this.table = table;
        this.owner = owner;
    }

    /** How many locks the commit checks. */
    public synchronized int count() {
        return checked.size();
    }

    /** Whether the commit checks the lock of a row, in any mode. */
    public synchronized boolean holds(String tableName, PrimaryKey key) {
        return checked.contains(LockItem.id(tableName, key));
    }

    private synchronized boolean holds(String id) {
        return held.containsKey(id);
    }

    /**
     * Locks a row, with a check at the commit.
     *
     * @param waiting the pauses while other transactions hold the lock
     * @return false if they still hold it when the pauses are over
     * @throws QueryException DEADLOCK; TRANSACTION_CONFLICT if it has lost this lock
     */
    public boolean acquire(String tableName, PrimaryKey key, boolean exclusively, Contention waiting) {
        String id = LockItem.id(tableName, key);
        if (!acquire(new Lock(tableName, key, exclusively ? LockMode.FOR_UPDATE : LockMode.FOR_SHARE), id, waiting)) {
            return false;
        }
        synchronized (this) {
            checked.add(id);
        }
        return true;
    }

    /** The same for several rows in their order, without the check. Each has to be released as often as it was taken. */
    boolean acquireUnchecked(List<Lock> locks, Contention waiting, Consumer<Lock> onTaken) {
        List<String> tried = new ArrayList<>();
        try {
            if (locks.size() > 1) {
                takeFree(locks, tried);
            }
            for (Lock lock : locks) {
                List<String> ids = LockItem.ids(lock);
                boolean exclusively = !lock.mode().isWeak();
                for (String id : ids) {
                    if (!covers(id, exclusively)) {
                        // Waiting with later locks in hand would break the order.
                        tried.removeAll(ids);
                        releaseUnused(tried);
                        tried = new ArrayList<>(ids);
                        if (!acquire(lock, id, waiting)) {
                            return false;
                        }
                    }
                }
                synchronized (this) {
                    ids.forEach(id -> unchecked.merge(id, 1, Integer::sum));
                }
                onTaken.accept(lock);
            }
            return true;
        } finally {
            releaseUnused(tried);
        }
    }

    private synchronized boolean covers(String id, boolean exclusively) {
        return held.containsKey(id) && (held.get(id) || !exclusively);
    }

    /** Takes those of many locks together that have no item, and adds their ids to a list. */
    private synchronized void takeFree(List<Lock> locks, List<String> taken) {
        if (!isRenewed) {
            throw ended();
        }
        Map<String, Boolean> wanted = new LinkedHashMap<>();
        locks.forEach(lock -> LockItem.ids(lock)
                .forEach(id -> wanted.putIfAbsent(id, !lock.mode().isWeak())));
        wanted.keySet().removeAll(held.keySet());
        String version = nextVersion();
        Iterator<WriteOutcome> outcomes = table.store()
                .writeEach(wanted.keySet().stream()
                        .map(id -> LockItem.free(id).take(owner, lease(), wanted.get(id), Map.of(), version))
                        .toList())
                .iterator();
        wanted.forEach((id, exclusively) -> {
            if (outcomes.next() instanceof WriteOutcome.Done) {
                held.put(id, exclusively);
                taken.add(id);
            }
        });
        table.watch(renewal);
    }

    private boolean acquire(Lock wanted, String id, Contention waiting) {
        boolean exclusively = !wanted.mode().isWeak();
        // Most locks are free, so the first attempt does not read.
        if (!holds(id) && tryTake(LockItem.free(id), exclusively)) {
            return true;
        }
        if (waiting.hasTime()) {
            waiting.session().beginWait(wanted, LockOwner::describe);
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
            waiting.session().endWait();
            announce(null);
        }
    }

    /** Names a lock without a look at the definition of its table. */
    static String describe(Lock lock) {
        return lock.table().equals(LockItem.TABLE)
                        && lock.key() != null
                        && lock.key().partition() instanceof AttributeValue.StringValue number
                ? "the advisory lock " + number.value()
                : "a row of \"" + lock.table() + '"';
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

    /** Only the time-out ends a cycle through a table that this user may not write. */
    private LockItem readIfAllowed(String id) {
        try {
            return read(id);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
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
            throw ended();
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
        table.watch(renewal);
        return true;
    }

    public static QueryException ended() {
        return lost("the transaction has ended, or has given up its locks");
    }

    static QueryException lost(String cause) {
        return new QueryException(QueryErrorCode.TRANSACTION_CONFLICT, cause + "; roll it back and run it again");
    }

    /** Of the owners in a cycle, only the one with the greatest id finds it, because each follows only smaller ones. */
    void checkDeadlock(String id) {
        synchronized (this) {
            if (held.isEmpty()) {
                return;
            }
        }
        announce(id);
        Set<String> visited = new HashSet<>();
        Deque<String> open = new ArrayDeque<>();
        for (LockItem lock = read(id); lock != null; lock = open.isEmpty() ? null : readIfAllowed(open.remove())) {
            if (!visited.isEmpty() && lock.holders().containsKey(owner)) {
                throw onDeadlock.get();
            }
            lock.rivals(owner, table.now()).forEach((rival, lease) -> {
                if (rival.compareTo(owner) < 0 && lease.awaits() != null && visited.add(rival)) {
                    open.add(lease.awaits());
                }
            });
        }
    }

    /**
     * Waits until the item of a kept lock has no holder in its way. Those holders cannot see this wait, so this owner ends every cycle.
     *
     * @param isKept whether this transaction has the kept lock of an id
     */
    boolean awaitHolders(Lock kept, Predicate<String> isKept, Contention waiting) {
        while (true) {
            LockItem lock = readIfAllowed(Objects.requireNonNull(kept.item()));
            if (admits(lock, lock.rivals(owner, table.now()), !kept.mode().isWeak())) {
                return true;
            } else if (leadsTo(lock, isKept, new HashSet<>())) {
                throw onDeadlock.get();
            } else if (!waiting.pause()) {
                return false;
            }
        }
    }

    private boolean leadsTo(LockItem lock, Predicate<String> isKept, Set<String> visited) {
        return lock.rivals(owner, table.now()).values().stream()
                .map(LockItem.Lease::awaits)
                .anyMatch(id -> id != null
                        && visited.add(id)
                        && (isKept.test(id) || leadsTo(readIfAllowed(id), isKept, visited)));
    }

    static QueryException deadlock() {
        return new QueryException(
                QueryErrorCode.DEADLOCK,
                "transactions wait for each other's locks, and this one has given up all of its own; roll it back and run it"
                        + " again, and lock rows in the same order everywhere");
    }

    synchronized void announce(@Nullable String id) {
        if (!Objects.equals(awaited, id)) {
            awaited = id;
            renew();
        }
    }

    /** The renewals of a process share one timer. Without this, a short statement would pay for one whenever it meets that timer. */
    private void renewUnlessNew() {
        if (table.now() + RowLocks.LEASE.minus(NEW).toMillis() >= safeUntil) {
            renew();
        }
    }

    /** Returns why a lock was not renewed, or null if all were. */
    private synchronized @Nullable StoreException renew() {
        StoreException failure = null;
        if (isRenewed) {
            LockItem.Lease lease = lease();
            String version = nextVersion();
            List<WriteRequest> writes = held.keySet().stream()
                    .map(id -> LockItem.renew(id, owner, lease, version))
                    .toList();
            for (WriteOutcome outcome :
                    writes.isEmpty() ? List.<WriteOutcome>of() : table.store().writeEach(writes)) {
                failure = outcome instanceof WriteOutcome.Failed failed ? failed.failure() : failure;
            }
            safeUntil = failure == null ? lease.expires() : Long.MIN_VALUE;
        }
        return failure;
    }

    /**
     * Returns whether it still has all its locks. It asks the store only if a renewal has failed or is overdue.
     *
     * @throws StoreException if the store cannot say
     */
    boolean holdsAll() {
        StoreException failure = table.now() + RowLocks.LEASE.toMillis() / 2 < safeUntil ? null : renew();
        if (failure != null
                && failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED
                && failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
            throw failure;
        }
        return failure == null;
    }

    private synchronized LockItem.Lease lease() {
        long expires = table.now() + RowLocks.LEASE.toMillis();
        if (held.isEmpty()) {
            safeUntil = expires;
        }
        return new LockItem.Lease(expires, awaited);
    }

    private String nextVersion() {
        return owner + "/" + ++versions;
    }

    /** Ends the lock of a row on which the transaction does not depend. */
    public synchronized void release(String tableName, PrimaryKey key) {
        String id = LockItem.id(tableName, key);
        checked.remove(id);
        releaseUnused(List.of(id));
    }

    synchronized void releaseUnchecked(List<Lock> locks) {
        List<String> ids = locks.stream()
                .filter(lock -> lock.key() != null)
                .flatMap(lock -> LockItem.ids(lock).stream())
                .toList();
        ids.forEach(id -> unchecked.computeIfPresent(id, (same, times) -> times == 1 ? null : times - 1));
        releaseUnused(ids);
    }

    private synchronized void releaseUnused(List<String> ids) {
        Map<String, Boolean> ended = new LinkedHashMap<>();
        for (String id : ids) {
            if (held.containsKey(id) && !checked.contains(id) && !unchecked.containsKey(id)) {
                ended.put(id, held.remove(id));
            }
        }
        release(ended);
    }

    private Map<String, Boolean> checkedLocks() {
        Map<String, Boolean> locks = new LinkedHashMap<>(held);
        locks.keySet().retainAll(checked);
        return locks;
    }

    private void release(Map<String, Boolean> locks) {
        if (!locks.isEmpty()) {
            table.writeQuietly(releases(locks));
            deleteFree(locks);
        }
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
        return checked.isEmpty() ? List.of() : releases(checkedLocks());
    }

    /** The commit has made the writes of {@link #endInCommit}. */
    public synchronized void committed() {
        if (!checked.isEmpty()) {
            deleteFree(checkedLocks());
            held.keySet().removeAll(checked);
            checked.clear();
        }
    }

    /** Ends all locks that it still holds, and takes no more. */
    public synchronized void close() {
        isRenewed = false;
        table.forget(renewal);
        release(held);
        held.clear();
        checked.clear();
    }
}
