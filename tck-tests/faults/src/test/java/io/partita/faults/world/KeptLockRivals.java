package io.partita.faults.world;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockAnswer.Obstacle;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.lock.LockRequest.Step;
import io.partita.faults.schedule.Scheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Clients that compete for one kept lock. After a leader has confirmed it to one, none may confirm it to another within a grace period. */
final class KeptLockRivals {
    private static final Lock LOCK = new Lock(
            LockingClient.TABLE.name(),
            PrimaryKey.of(AttributeValue.of("kept")),
            LockMode.FOR_UPDATE,
            LockingClient.TABLE.name() + "/kept");

    private final ItemStore store;
    private final Scheduler scheduler;

    /** The time until which each holder may rely on the lock. */
    private final Map<String, Long> safeUntil = new HashMap<>();

    KeptLockRivals(WorldCluster cluster) {
        this.store = LockingClient.anyProcess(cluster);
        this.scheduler = cluster.network().scheduler();
    }

    /** Runs one client. */
    void compete(String client, int attempts) {
        for (int i = 0; i < attempts; i++) {
            String owner = client + "/" + i;
            scheduler.pause(scheduler.about(LockRequest.WAIT));
            if (succeeds(Step.TRY, owner)) {
                hold(owner);
            }
            boolean unused = succeeds(Step.END, owner);
        }
    }

    private void hold(String owner) {
        for (int renewals = 1 + scheduler.random().nextInt(3); renewals > 0; renewals--) {
            long asked = scheduler.nanoTime();
            if (!succeeds(Step.RECLAIM, owner)) {
                break;
            }
            scheduler.note("confirmed lock", owner);
            safeUntil.put(owner, asked + LockRequest.GRACE.toNanos());
            safeUntil.values().removeIf(end -> end <= scheduler.nanoTime());
            if (safeUntil.size() > 1) {
                throw new AssertionError("A kept lock has several holders: " + safeUntil.keySet());
            }
            scheduler.pause(scheduler.about(LockRequest.GRACE.dividedBy(4)));
        }
        safeUntil.remove(owner);
    }

    private boolean succeeds(Step step, String owner) {
        LockRequest request = new LockRequest(step, owner, step == Step.END ? List.of() : List.of(LOCK), List.of());
        try {
            return store.lock(request).obstacle() == Obstacle.NONE;
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.INTERNAL) {
                throw new AssertionError("A request for a lock failed", failure);
            }
            return false;
        }
    }
}
