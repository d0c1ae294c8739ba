package io.partita.engine.partitions.partition.items;

import io.partita.engine.partitions.command.ShareState;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The shares of a replica. One thread stages changes. {@link #get} and {@link #all} may be called by any number of threads, and answer from
 * what is committed.
 */
public final class Shares {

    private final Map<TransactionId, Share> committed = new ConcurrentHashMap<>();

    /** All shares as they are with what is staged. */
    private final Map<TransactionId, Share> staged = new HashMap<>();

    /** The guards of those that have some. */
    private final Map<TransactionId, KeyRanges> guards = new HashMap<>();

    private final Set<TransactionId> touched = new HashSet<>();
    private final List<Share> pieces = new ArrayList<>();

    private Shares() {}

    public static Shares read(OrderedReads store) {
        Shares shares = new Shares();
        KeyRange all = SystemKeys.shares();
        try (OrderedStore.Entries rows = store.range(all.from(), all.to(), false)) {
            while (rows.next()) {
                Share share = Share.decode(rows.value());
                shares.set(share.id(), share);
            }
        }
        shares.committed.putAll(shares.staged);
        return shares;
    }

    public @Nullable Share get(TransactionId id) {
        return committed.get(id);
    }

    /** In the order of their ids. */
    public List<Share> all() {
        return committed.values().stream()
                .sorted(Comparator.comparingLong((Share share) -> share.id().millis())
                        .thenComparingLong(share -> share.id().random()))
                .toList();
    }

    public @Nullable Share staged(TransactionId id) {
        return staged.get(id);
    }

    /** The shares as they were after each piece that the staged batch prepares. */
    public List<Share> stagedPieces() {
        return pieces;
    }

    public int stagedCount() {
        return staged.size();
    }

    /** Whether another transaction than the writer guards an item, with what is staged. */
    boolean isGuarded(byte[] storageKey, @Nullable TransactionId writer) {
        return !guards.isEmpty()
                && guards.entrySet().stream()
                        .anyMatch(guard -> !guard.getKey().equals(writer)
                                && guard.getValue().contains(storageKey));
    }

    public void stage(StagedWrites writes, Share share) {
        writes.batch().put(row(share.id()), share.encode());
        if (share.state() == ShareState.PREPARING || share.state() == ShareState.PREPARED) {
            pieces.add(share);
        }
        touched.add(share.id());
        set(share.id(), share);
    }

    public void stageRemoval(StagedWrites writes, TransactionId id) {
        writes.batch().delete(row(id));
        touched.add(id);
        set(id, null);
    }

    private void set(TransactionId id, @Nullable Share share) {
        staged.compute(id, (same, old) -> share);
        guards.compute(id, (same, old) -> share == null || share.guards().isEmpty() ? null : share.guards());
    }

    /** The batch was committed. */
    public void publish() {
        if (!touched.isEmpty()) {
            touched.forEach(id -> committed.compute(id, (same, old) -> staged.get(id)));
            touched.clear();
            pieces.clear();
        }
    }

    /** The batch was not committed. */
    public void discard() {
        touched.forEach(id -> set(id, committed.get(id)));
        touched.clear();
        pieces.clear();
    }

    private static byte[] row(TransactionId id) {
        return SystemKeys.share(id.millis(), id.random());
    }
}
