package io.partita.engine.partitions.routing;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.lock.GrantedRows;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.partitions.lock.ItemBridge;
import io.partita.engine.partitions.lock.LockHomes;
import io.partita.engine.partitions.lock.LockRouter;
import io.partita.engine.partitions.replicaset.LocksWithRows;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.lookup.Tables;
import io.partita.engine.partitions.transaction.Coordinator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Sends the steps of locks to their homes, and follows the rows that move. Safe for any number of threads. */
record RoutedLocks(
        Tables tables, ReplicaSets sets, Coordinator coordinator, ItemStore store, Predicate<String> mayHaveItems) {

    /** A statement with more rows reads them in batches anyway. */
    private static final int MOST_GRANTED_ROWS = 16;

    private LockHomes homes() {
        return new LockHomes(coordinator.tokenHomes(), coordinator.isAlone() ? null : tables.known());
    }

    ItemBridge bridge() {
        return new ItemBridge(
                new LockRouter(homes(), (home, share) -> sets.set(home).lock(share)), store, mayHaveItems);
    }

    LockAnswer answer(LockRequest request) {
        GrantedRows granted = coordinator.isAlone() ? null : GrantedRows.current();
        if (granted != null) {
            granted.clear();
        }
        if (coordinator.isAlone() || !request.step().takes()) {
            return bridge().answer(request);
        }
        // An attempt that meets a moved row may have taken other locks, which the owner has to end too.
        Set<Integer> asked = new TreeSet<>();
        LockAnswer answer = tables.following(() -> {
            LockHomes homes = homes();
            return new ItemBridge(
                            new LockRouter(homes, (home, share) -> {
                                asked.add(home);
                                return granted != null
                                                && request.locks().size() <= MOST_GRANTED_ROWS
                                                && share.step() == LockRequest.Step.TRY
                                        ? withRows(homes, sets.set(home), share, granted)
                                        : sets.set(home).lock(share);
                            }),
                            store,
                            mayHaveItems)
                    .answer(request);
        });
        return new LockAnswer(answer.held(), answer.obstacle(), List.copyOf(asked), answer.waits());
    }

    /** A program sees the row of a kept lock, so that is read in the usual way. */
    private static LockAnswer withRows(LockHomes homes, ReplicaSet set, LockRequest share, GrantedRows granted) {
        List<byte[]> keys = share.locks().stream()
                .filter(lock -> !lock.isKept())
                .map(homes::rowOf)
                .filter(Objects::nonNull)
                .toList();
        if (keys.isEmpty()) {
            return set.lock(share);
        }
        LocksWithRows answer = set.lockAndRead(share, keys);
        for (int i = 0; i < answer.rows().size(); i++) {
            granted.put(keys.get(i), answer.rows().get(i));
        }
        return answer.locks();
    }
}
