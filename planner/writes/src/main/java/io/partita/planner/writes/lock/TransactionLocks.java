package io.partita.planner.writes.lock;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockAnswer.Obstacle;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionObserver;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All locks of one transaction. They wait in the engine's queues, or are items where the store has no queues.
 *
 * <p>The lock of a write only spares its commit a conflict, so it may be lost or left out. A program may rely on a lock that it has asked for
 * to guard other rows. Such a lock is <em>recorded</em>: the commit checks it, and it outlasts a change of leader. It is a kept lock in the queues, or
 * an item where they offer none.
 *
 * <p>One thread at a time takes locks; any thread may release or end them.
 */
public final class TransactionLocks implements AutoCloseable, SessionObserver.LockHolder {
    private final RowLocks table;
    private final ItemStore store;
    private final QueuedLocks queues;
    private final LockOwner items;
    private final Workers.Pause pause;
    private final Function<Lock, String> names;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /** The locks that a savepoint gives back, in the order in which they were taken. Guarded by this. */
    private final List<Lock> order = new ArrayList<>();

    private final Set<Lock> undoable = ConcurrentHashMap.newKeySet();
    private final Set<Lock> recorded = ConcurrentHashMap.newKeySet();

    /** The locks of whole tables. */
    private final Set<Lock> ofTables = ConcurrentHashMap.newKeySet();

    /** Those of them that a program has asked for, which the commit checks. */
    private final Set<Lock> checked = ConcurrentHashMap.newKeySet();

    /** The locks of tables that the store does not offer to this user. */
    private final Set<Lock> refused = new HashSet<>();

    /** The kept locks, by their rows in the mode FOR_UPDATE. */
    private final Map<Lock, Set<Lock>> kept = new ConcurrentHashMap<>();

    private volatile SessionObserver session = SessionObserver.NONE;
    private volatile Runnable beforeGivingWay = () -> {};
    private volatile boolean hasQueues = true;
    private volatile boolean hasKeptLocks = true;

    /** The statement that goes on without further locks. */
    private @Nullable Execution unlocked;

    /** @param names of the row or table of a lock, for messages */
    public TransactionLocks(
            RowLocks table, Supplier<String> tokens, Workers.Pause pause, Function<Lock, String> names) {
        String id = tokens.get();
        this.items = new LockOwner(table, id, this::giveWay);
        // Others can read the id in an item. Both ids sort alike, so both searches for a deadlock choose the same
        // victim.
        this.queues = new QueuedLocks(table, id + tokens.get(), this::describe);
        this.table = table;
        this.store = table.store();
        this.pause = pause;
        this.names = names;
    }

    /**
     * Locks what a statement is about to write or to refer to.
     *
     * @return the locks that are new
     * @throws QueryException LOCK_NOT_AVAILABLE, or DEADLOCK, which ends all locks
     */
    public List<Lock> lockForWrites(List<Lock> rows, Execution execution) {
        if (execution.equals(unlocked) || undoable.containsAll(rows)) {
            return List.of();
        }
        Set<Lock> wanted = new LinkedHashSet<>();
        String announced = null;
        for (Lock row : rows) {
            if (!row.mode().isWeak() && !row.table().equals(announced) && !SystemTable.isCompanion(row.table())) {
                announced = row.table();
                wanted.add(new Lock(row.table(), null, LockMode.ROW_EXCLUSIVE));
            }
            wanted.add(row);
        }
        int before = mark();
        if (before > 0) {
            wanted.removeIf(undoable::contains);
        }
        Contention waiting = new Contention(pause, execution);
        try {
            Obstacle obstacle = execution.apply(() -> {
                Obstacle queued = enqueue(wanted, waiting, this::note, lock -> {});
                return queued == null ? takeItems(wanted, waiting) : queued;
            });
            if (obstacle == Obstacle.FULL) {
                goOnUnlocked(execution, "there are too many locks");
            } else if (obstacle != Obstacle.NONE) {
                throw unavailable(
                        wanted.stream()
                                .filter(lock -> !undoable.contains(lock) && (hasQueues || lock.key() != null))
                                .findFirst()
                                .orElseThrow(),
                        waiting);
            }
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw QueryException.of(failure);
            }
            goOnUnlocked(execution, String.valueOf(failure.getMessage()));
        }
        return rowsSince(before);
    }

    /** The locks of rows that it has taken after a mark, but no recorded one. */
    public synchronized List<Lock> rowsSince(int mark) {
        List<Lock> rows = new ArrayList<>();
        for (int i = mark; i < order.size(); i++) {
            if (order.get(i).key() != null) {
                rows.add(order.get(i));
            }
        }
        return rows;
    }

    private void goOnUnlocked(Execution execution, String reason) {
        unlocked = execution;
        execution.warn(new Execution.Warning(
                Execution.Warning.NOT_LOCKED,
                "some rows are written without a lock, so another writer can fail the commit: " + reason));
    }

    private Obstacle takeItems(Collection<Lock> wanted, Contention waiting) {
        List<Lock> rows = wanted.stream().filter(lock -> lock.key() != null).toList();
        List<Lock> fitting = rows.subList(0, Math.min(rows.size(), Math.max(0, LockOwner.MOST_UNCHECKED - mark())));
        if (!items.acquireUnchecked(fitting, waiting, this::note)) {
            return Obstacle.TAKEN;
        }
        return fitting.size() == rows.size() ? Obstacle.NONE : Obstacle.FULL;
    }

    /** Takes locks in the queues. Returns null if the store has none. */
    private @Nullable Obstacle enqueue(
            Collection<Lock> wanted, Contention waiting, Consumer<Lock> onTaken, Consumer<Lock> onLongWait) {
        requireOpen();
        if (session == SessionObserver.NONE) {
            session = waiting.session();
            session.add(this);
        }
        if (!hasQueues) {
            return null;
        }
        List<Lock> missing = new ArrayList<>();
        boolean holdsAny = !undoable.isEmpty() || !recorded.isEmpty();
        for (Lock lock : wanted) {
            if (holdsAny && (undoable.contains(lock) || recorded.contains(lock) || isCovered(lock))) {
                onTaken.accept(lock);
            } else {
                missing.add(lock);
            }
        }
        try {
            Obstacle obstacle = queues.take(missing, waiting, onTaken, onLongWait);
            if (obstacle == Obstacle.DEADLOCK) {
                String awaited = missing.stream()
                        .filter(lock -> !undoable.contains(lock) && !recorded.contains(lock))
                        .findFirst()
                        .map(lock -> ". It waited for " + describe(lock))
                        .orElse("");
                QueryException deadlock = giveWay();
                throw deadlock.reworded(deadlock.getMessage() + awaited);
            }
            return obstacle;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.NOT_SUPPORTED) {
                throw failure;
            }
            hasQueues = false;
            return null;
        }
    }

    /** A row that it has kept FOR UPDATE needs no further lock for a write, because a kept lock outlasts those of writes. */
    private boolean isCovered(Lock lock) {
        if (lock.key() != null && !lock.isKept() && !kept.isEmpty()) {
            for (Lock held : kept.getOrDefault(strongest(lock), Set.of())) {
                if (held.mode() == LockMode.FOR_UPDATE) {
                    return true;
                }
            }
        }
        return false;
    }

    private void note(Lock lock) {
        synchronized (this) {
            if (undoable.add(lock)) {
                order.add(lock);
            }
        }
        if (lock.isKept()) {
            queues.keep(lock);
        }
    }

    @Override
    public Stream<Lock> held() {
        return isClosed.get()
                ? Stream.empty()
                : Stream.concat(
                        undoable.stream(),
                        recorded.stream()
                                .filter(lock -> !undoable.contains(lock)
                                        && (lock.key() != null || !lock.table().equals(LockItem.TABLE))));
    }

    @Override
    public String describe(Lock lock) {
        try {
            return isAdvisory(lock) ? LockOwner.describe(lock) : names.apply(lock);
        } catch (QueryException tableIsGone) {
            return LockOwner.describe(lock);
        }
    }

    private QueryException unavailable(Lock lock, Contention waiting) {
        return new QueryException(
                QueryErrorCode.LOCK_NOT_AVAILABLE,
                "another transaction has locked " + names.apply(lock) + waiting.holders(store, lock)
                        + "; try again, or raise lockTimeout");
    }

    /**
     * Takes a recorded lock of a row.
     *
     * @return false if others still hold it when the pauses are over
     * @throws StoreException ACCESS_DENIED if the user may not use the table of locks
     */
    public boolean lockRecorded(Lock row, Contention waiting) {
        Obstacle obstacle = hasKeptLocks && !isAdvisory(row) ? keep(row, waiting) : null;
        return (obstacle == null || obstacle == Obstacle.FULL) ? lockWithItem(row, waiting) : obstacle == Obstacle.NONE;
    }

    /** Takes a kept lock. Returns null if the store offers none to this user. */
    private @Nullable Obstacle keep(Lock row, Contention waiting) {
        Lock lock = new Lock(
                row.table(), row.key(), row.mode(), LockItem.id(row.table(), Objects.requireNonNull(row.key())));
        Obstacle obstacle = null;
        try {
            obstacle = enqueue(
                    List.of(new Lock(row.table(), null, LockMode.ROW_SHARE), lock),
                    waiting,
                    this::noteRecorded,
                    awaited -> {});
            if (obstacle == Obstacle.ITEM) {
                obstacle = items.awaitHolders(
                                lock, id -> recorded.stream().anyMatch(each -> id.equals(each.item())), waiting)
                        ? Obstacle.NONE
                        : Obstacle.TAKEN;
            }
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.VALIDATION) {
                hasKeptLocks = false;
            } else if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
            obstacle = null;
        } finally {
            if (obstacle == Obstacle.NONE) {
                kept.computeIfAbsent(strongest(row), first -> ConcurrentHashMap.newKeySet())
                        .add(lock);
            } else {
                dequeueRecorded(lock);
            }
        }
        return obstacle;
    }

    private void noteRecorded(Lock lock) {
        if (recorded.add(lock) && lock.isKept()) {
            queues.keep(lock);
            table.createIfMissing();
        }
    }

    private static Lock strongest(Lock row) {
        return new Lock(row.table(), row.key(), LockMode.FOR_UPDATE);
    }

    /** Whether it has a recorded lock of a row, in any mode. */
    public boolean hasRecorded(Lock row) {
        return kept.containsKey(strongest(row))
                || (items.count() > 0 && items.holds(row.table(), Objects.requireNonNull(row.key())));
    }

    /** The number of rows with recorded locks. */
    public int recordedCount() {
        return kept.size() + items.count();
    }

    private boolean lockWithItem(Lock row, Contention waiting) {
        PrimaryKey key = Objects.requireNonNull(row.key());
        boolean isNew = !recorded.contains(row);
        boolean isHeld = false;
        try {
            isHeld = enqueueRecorded(row, key, waiting)
                    && items.acquire(row.table(), key, !row.mode().isWeak(), waiting);
            if (isHeld) {
                recorded.add(row);
            }
            return isHeld;
        } catch (StoreException failure) {
            isHeld = failure.code() == ErrorCode.ACCESS_DENIED;
            throw failure;
        } finally {
            if (isNew && !isHeld) {
                dequeueRecorded(row);
            }
        }
    }

    /** If the queues refuse the user or have no room, the item alone serves. */
    private boolean enqueueRecorded(Lock row, PrimaryKey key, Contention waiting) {
        try {
            // A cycle through a user whom the queues refuse shows only in the items.
            return enqueue(
                            List.of(new Lock(row.table(), null, LockMode.ROW_SHARE), row),
                            waiting,
                            recorded::add,
                            awaited -> {
                                if (awaited.equals(row) && !row.mode().isWeak()) {
                                    items.checkDeadlock(LockItem.id(row.table(), key));
                                }
                            })
                    != Obstacle.TAKEN;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
            return true;
        } finally {
            items.announce(null);
        }
    }

    /** Ends a recorded lock on which the transaction does not depend. */
    public void releaseRecorded(Lock row) {
        Objects.requireNonNullElse(kept.remove(strongest(row)), Set.<Lock>of()).forEach(this::dequeueRecorded);
        items.release(row.table(), Objects.requireNonNull(row.key()));
        dequeueRecorded(row);
    }

    private void dequeueRecorded(Lock row) {
        if (recorded.remove(row) && !undoable.contains(row)) {
            queues.release(List.of(row));
        }
    }

    /** The items of the recorded locks. */
    public LockOwner items() {
        return items;
    }

    /** Takes locks as far as the store has queues and room, and lets this user. Returns false only if another transaction stays in the way. */
    public boolean lockIfOffered(List<Lock> locks, Contention waiting) {
        try {
            return enqueue(locks, waiting, this::note, awaited -> {}) != Obstacle.TAKEN;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
            return true;
        }
    }

    /**
     * Takes a lock of a table as {@link #lockIfOffered} does. The lock of a writer stands for ROW_SHARE.
     *
     * @throws QueryException LOCK_NOT_AVAILABLE, or DEADLOCK
     */
    public void lockIfAllowed(Lock table, Execution execution) {
        if (undoable.contains(table)
                || refused.contains(table)
                || (table.mode() == LockMode.ROW_SHARE
                        && undoable.contains(new Lock(table.table(), null, LockMode.ROW_EXCLUSIVE)))) {
            return;
        }
        Contention waiting = new Contention(pause, execution);
        if (!execution.apply(() -> lockIfOffered(List.of(table), waiting))) {
            throw unavailable(table, waiting);
        } else if (!undoable.contains(table)) {
            refused.add(table);
        }
    }

    /**
     * Locks names as {@link #lockIfOffered} does. Returns whether it had to wait.
     *
     * @throws QueryException LOCK_NOT_AVAILABLE, or DEADLOCK
     */
    public boolean lockNames(List<Lock> locks, Execution execution) {
        boolean hasWaited =
                !execution.apply(() -> lockIfOffered(locks, new Contention(pause, execution, Duration.ZERO)));
        if (hasWaited) {
            locks.forEach(lock -> lockIfAllowed(lock, execution));
        }
        return hasWaited;
    }

    /** Names what has to end together with the locks if the transaction loses a deadlock. */
    public void onDeadlock(Runnable action) {
        beforeGivingWay = action;
    }

    /** Executes LOCK TABLE for one table. */
    public void lockTable(Lock lock, Contention waiting) {
        makeOthersWait(lock, waiting);
        checked.add(lock);
    }

    /** Locks a table that a lease protects anyway. A new leader does not know this lock, and the commit does not miss it. */
    public void makeOthersWait(Lock lock, Contention waiting) {
        Obstacle obstacle = enqueue(List.of(lock), waiting, this::note, awaited -> {});
        if (obstacle == null) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    "LOCK TABLE needs Partita's engine; let each writer call pg_advisory_xact_lock instead");
        } else if (obstacle == Obstacle.FULL) {
            throw new QueryException(
                    QueryErrorCode.LOCK_NOT_AVAILABLE, "the engine has no room for more locks; try again later");
        } else if (obstacle != Obstacle.NONE) {
            throw unavailable(lock, waiting);
        }
        ofTables.add(lock);
    }

    /** How many locks it has that are not recorded, which is also a position for {@link #releaseSince}. */
    public synchronized int mark() {
        return order.size();
    }

    /** Ends some of the locks that were taken after a mark, but no recorded one. */
    public void releaseSince(int mark, Predicate<Lock> which) {
        List<Lock> ended = new ArrayList<>();
        synchronized (this) {
            List<Lock> later = order.subList(Math.min(mark, order.size()), order.size());
            for (Lock lock : later) {
                if (which.test(lock)) {
                    ended.add(lock);
                }
            }
            if (ended.isEmpty()) {
                return;
            }
            ended.forEach(undoable::remove);
            ended.forEach(ofTables::remove);
            ended.forEach(checked::remove);
            later.removeIf(lock -> !undoable.contains(lock));
        }
        if (hasQueues) {
            queues.release(
                    ended.stream().filter(lock -> !recorded.contains(lock)).toList());
        } else {
            items.releaseUnchecked(ended);
        }
    }

    /** Fails with TRANSACTION_CONFLICT if the transaction has given up its locks, or has lost a kept one, or that of a LOCK TABLE. */
    public void checkBeforeCommit() {
        requireOpen();
        try {
            if (queues.hasKept() && !queues.confirm(new Contention(pause, Execution.of(SessionOptions.DEFAULT)))) {
                throw LockOwner.lost("a lock of the transaction has expired");
            }
            Lock lost = queues.findLost(List.copyOf(checked));
            if (lost != null) {
                throw LockOwner.lost("the transaction has lost the lock of " + names.apply(lost));
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /** The tables that it has locked as a whole. */
    public Set<String> tables() {
        return ofTables.stream().map(Lock::table).collect(Collectors.toSet());
    }

    private static boolean isAdvisory(Lock lock) {
        return lock.key() != null && lock.table().equals(SystemTable.ROW_LOCKS.tableName());
    }

    private QueryException giveWay() {
        beforeGivingWay.run();
        close();
        return LockOwner.deadlock();
    }

    /** Whether the end of the transaction depends on its locks, also on those that it has given up. */
    public boolean areInUse() {
        return isClosed.get() || mark() + recordedCount() > 0;
    }

    private void requireOpen() {
        if (isClosed.get()) {
            throw LockOwner.ended();
        }
    }

    /** Ends all locks, and takes no more. The items go first, so that the next owner in a queue finds them free. */
    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true)) {
            session.remove(this);
            try {
                items.close();
            } finally {
                queues.close();
            }
        }
    }
}
