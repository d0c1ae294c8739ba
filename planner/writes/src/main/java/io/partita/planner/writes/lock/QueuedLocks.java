package io.partita.planner.writes.lock;

import com.google.common.collect.Lists;
import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.LivingOwners;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockAnswer.Obstacle;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.lock.LockRequest.Step;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.values.error.QueryException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The locks of one transaction in the queues of Partita's engine. One thread at a time takes them; any thread may renew or end them. */
final class QueuedLocks {
    /** A request that is cut off may arrive after the release of its lock. So a stopped statement gives it this long to end. */
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Duration POLLING = Duration.ofMillis(10);

    private static final long MOST_PAUSES = Duration.ofSeconds(30).dividedBy(LockRequest.WAIT);

    private final RowLocks table;
    private final String owner;
    private final Function<Lock, String> names;
    private final Runnable renewal = this::renew;
    private final Set<Integer> homes = ConcurrentHashMap.newKeySet();

    /** Its monitor keeps a lock from being reclaimed while it is released. */
    private final Set<Lock> kept = new LinkedHashSet<>();

    private volatile boolean hasLostKept;
    private volatile boolean hasLostAnswer;
    private volatile boolean isClosed;

    QueuedLocks(RowLocks table, String owner, Function<Lock, String> names) {
        this.names = names;
        this.table = table;
        this.owner = owner;
    }

    /**
     * Takes locks in their order, and returns why it has stopped.
     *
     * @param wanted none of which it holds; only the last may be a kept one
     * @param onTaken is told each lock that it gets
     * @param onLongWait is told the awaited lock after each look for a deadlock
     */
    Obstacle take(List<Lock> wanted, Contention waiting, Consumer<Lock> onTaken, Consumer<Lock> onLongWait) {
        int next = 0;
        while (next < wanted.size()) {
            List<Lock> some = wanted.subList(next, Math.min(wanted.size(), next + LockRequest.MOST_LOCKS));
            LockAnswer answer = askPatiently(Step.TRY, some, waiting);
            some.subList(0, answer.held()).forEach(onTaken);
            next += answer.held();
            Obstacle obstacle = answer.obstacle();
            if (obstacle == Obstacle.TAKEN && waiting.hasTime()) {
                obstacle = await(wanted.get(next), waiting, onLongWait);
                if (isGranted(obstacle)) {
                    onTaken.accept(wanted.get(next++));
                }
            }
            if (obstacle != Obstacle.NONE) {
                return obstacle;
            }
        }
        return Obstacle.NONE;
    }

    private static boolean isGranted(Obstacle obstacle) {
        return obstacle == Obstacle.NONE || obstacle == Obstacle.ITEM;
    }

    /** No holder is known during a grace period, so even NOWAIT and SKIP LOCKED wait for its end. */
    private LockAnswer askPatiently(Step step, List<Lock> locks, Contention waiting) {
        for (int pauses = 0; pauses < MOST_PAUSES; pauses++) {
            LockAnswer answer = ask(step, locks);
            if (answer.obstacle() != Obstacle.RECOVERING) {
                return answer;
            }
            waiting.pauseUncounted(LockRequest.WAIT);
        }
        throw new StoreException(
                ErrorCode.UNAVAILABLE, "The leader that keeps a lock changes again and again; try later");
    }

    private Obstacle await(Lock lock, Contention waiting, Consumer<Lock> onLongWait) {
        Obstacle obstacle = Obstacle.TAKEN;
        waiting.session().beginWait(lock, names);
        try {
            Duration checked = waiting.waited();
            while (waiting.hasTime()) {
                boolean isLong = waiting.waited().minus(checked).compareTo(LockOwner.DEADLOCK_CHECK) >= 0;
                obstacle = askPatiently(isLong ? Step.INSIST : Step.AWAIT, List.of(lock), waiting)
                        .obstacle();
                if (obstacle == Obstacle.WAITED) {
                    waiting.spend(LockRequest.WAIT);
                } else if (obstacle != Obstacle.TAKEN) {
                    return obstacle;
                } else if (isLong) {
                    checked = waiting.waited();
                    onLongWait.accept(lock);
                } else {
                    waiting.pauseFor(POLLING);
                }
            }
            return Obstacle.TAKEN;
        } finally {
            waiting.session().endWait();
            if (!isGranted(obstacle)) {
                release(List.of(lock));
            }
        }
    }

    /** The first of some granted locks that the engine no longer has, or null. */
    @Nullable
    Lock findLost(List<Lock> locks) {
        for (List<Lock> some : Lists.partition(locks, LockRequest.MOST_LOCKS)) {
            int held = ask(Step.CHECK, some).held();
            if (held < some.size()) {
                return some.get(held);
            }
        }
        return null;
    }

    private LockAnswer ask(Step step, List<Lock> locks) {
        CallLimit.current().check();
        table.watch(renewal);
        if (homes.isEmpty() && table.store().capabilities().hasItemsInProcess()) {
            LivingOwners.add(owner);
        }
        LockAnswer answer;
        try {
            answer = send(new LockRequest(step, owner, locks, List.of()));
            homes.addAll(answer.homes());
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.NOT_SUPPORTED && failure.code() != ErrorCode.ACCESS_DENIED) {
                hasLostAnswer = true;
            }
            throw failure;
        } finally {
            if (isClosed) {
                close();
            }
        }
        if (isClosed) {
            throw LockOwner.ended();
        }
        return answer;
    }

    private LockAnswer send(LockRequest request) {
        CallLimit outer = CallLimit.current();
        return new CallLimit() {
            @Override
            public @Nullable RuntimeException reasonToStop(long waitedNanos) {
                return waitedNanos < LINGER_NANOS ? null : outer.reasonToStop(waitedNanos);
            }

            @Override
            public void billed(double readUnits, double writeUnits) {
                outer.billed(readUnits, writeUnits);
            }
        }.apply(() -> table.store().lock(request));
    }

    /** Reclaims a kept lock after each change of leader from now on. */
    void keep(Lock lock) {
        synchronized (kept) {
            kept.add(lock);
        }
        table.watchClosely(renewal);
        if (isClosed) {
            table.forget(renewal);
        }
    }

    boolean hasKept() {
        synchronized (kept) {
            return !kept.isEmpty();
        }
    }

    /** Returns whether it has held its kept locks without a gap, and starts their lease again. */
    boolean confirm(Contention waiting) {
        reclaim(some -> askPatiently(Step.RECLAIM, some, waiting));
        return !hasLostKept;
    }

    private void reclaim(Function<List<Lock>, LockAnswer> asking) {
        synchronized (kept) {
            for (List<Lock> some : Lists.partition(List.copyOf(kept), LockRequest.MOST_LOCKS)) {
                if (!hasLostKept && asking.apply(some).obstacle() == Obstacle.TAKEN) {
                    hasLostKept = true;
                }
            }
        }
    }

    private void renew() {
        int expected;
        synchronized (kept) {
            expected = kept.size();
        }
        try {
            if (tell(Step.RENEW, List.of()) != expected) {
                reclaim(some -> ask(Step.RECLAIM, some));
            }
        } catch (StoreException | QueryException unanswered) {
            // The next renewal asks again, and so does the commit.
        }
    }

    void release(List<Lock> locks) {
        synchronized (kept) {
            locks.forEach(kept::remove);
        }
        for (int begin = 0; begin < locks.size(); begin += LockRequest.MOST_LOCKS) {
            tell(Step.RELEASE, locks.subList(begin, Math.min(locks.size(), begin + LockRequest.MOST_LOCKS)));
        }
    }

    /** Returns the number of locks in the answer. */
    private int tell(Step step, List<Lock> locks) {
        try {
            if (hasLostAnswer || !homes.isEmpty()) {
                return send(new LockRequest(step, owner, locks, hasLostAnswer ? List.of() : List.copyOf(homes)))
                        .held();
            }
        } catch (StoreException unreachable) {
            // The locks end with their lease, and the commit checks the rows in any case.
        }
        return 0;
    }

    /** Ends all locks, and takes no more. */
    void close() {
        isClosed = true;
        LivingOwners.remove(owner);
        table.forget(renewal);
        tell(Step.END, List.of());
    }
}
