package io.partita.planner.execute.write.lock;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockAnswer.Obstacle;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.lock.LockRequest.Step;
import io.partita.planner.execute.access.Contention;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The locks of one transaction in the queues of Partita's engine. One thread at a time takes them; any thread may renew or end them. */
final class QueuedLocks {
    /** A request that is cut off may arrive after the release of its lock. So a stopped statement gives it this long to end. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Duration POLLING = Duration.ofMillis(10);

    private final RowLocks table;
    private final String owner;
    private final Runnable renewal = this::renew;
    private final Set<Integer> homes = ConcurrentHashMap.newKeySet();
    private volatile boolean hasLostAnswer;
    private volatile boolean isClosed;

    QueuedLocks(RowLocks table, String owner) {
        this.table = table;
        this.owner = owner;
    }

    /**
     * Takes locks in their order, and returns why it has stopped.
     *
     * @param wanted none of which it holds
     * @param onTaken is told each lock that it gets
     * @param onLongWait is told the awaited lock after each look for a deadlock
     */
    Obstacle take(List<Lock> wanted, Contention waiting, Consumer<Lock> onTaken, Consumer<Lock> onLongWait) {
        int next = 0;
        while (next < wanted.size()) {
            List<Lock> some = wanted.subList(next, Math.min(wanted.size(), next + LockRequest.MOST_LOCKS));
            LockAnswer answer = ask(Step.TRY, some);
            some.subList(0, answer.held()).forEach(onTaken);
            next += answer.held();
            if (answer.obstacle() != Obstacle.NONE) {
                Obstacle obstacle = answer.obstacle() == Obstacle.TAKEN && waiting.hasTime()
                        ? await(wanted.get(next), waiting, onLongWait)
                        : answer.obstacle();
                if (obstacle != Obstacle.NONE) {
                    return obstacle;
                }
                onTaken.accept(wanted.get(next++));
            }
        }
        return Obstacle.NONE;
    }

    private Obstacle await(Lock lock, Contention waiting, Consumer<Lock> onLongWait) {
        Obstacle obstacle = Obstacle.TAKEN;
        try {
            Duration checked = waiting.waited();
            while (waiting.hasTime()) {
                boolean isLong = waiting.waited().minus(checked).compareTo(LockOwner.DEADLOCK_CHECK) >= 0;
                obstacle = ask(isLong ? Step.INSIST : Step.AWAIT, List.of(lock)).obstacle();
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
            if (obstacle != Obstacle.NONE) {
                release(List.of(lock));
            }
        }
    }

    /** Whether the engine still has a lock that it has granted. */
    boolean holds(Lock lock) {
        return ask(Step.CHECK, List.of(lock)).held() == 1;
    }

    private LockAnswer ask(Step step, List<Lock> locks) {
        CallLimit.current().check();
        table.watch(renewal);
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
                return waitedNanos < GRACE_NANOS ? null : outer.reasonToStop(waitedNanos);
            }
        }.apply(() -> table.store().lock(request));
    }

    private void renew() {
        tell(Step.RENEW, List.of());
    }

    void release(List<Lock> locks) {
        for (int begin = 0; begin < locks.size(); begin += LockRequest.MOST_LOCKS) {
            tell(Step.RELEASE, locks.subList(begin, Math.min(locks.size(), begin + LockRequest.MOST_LOCKS)));
        }
    }

    private void tell(Step step, List<Lock> locks) {
        try {
            if (hasLostAnswer || !homes.isEmpty()) {
                send(new LockRequest(step, owner, locks, hasLostAnswer ? List.of() : List.copyOf(homes)));
            }
        } catch (StoreException unreachable) {
            // The locks end with their lease, and the commit checks the rows in any case.
        }
    }

    /** Ends all locks, and takes no more. */
    void close() {
        isClosed = true;
        table.forget(renewal);
        tell(Step.END, List.of());
    }
}
