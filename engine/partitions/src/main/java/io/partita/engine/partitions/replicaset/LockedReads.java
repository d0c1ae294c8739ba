package io.partita.engine.partitions.replicaset;

import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.items.PreparedItem;
import io.partita.engine.partitions.partition.items.Share;
import io.partita.engine.partitions.partition.pages.PartitionReader;
import io.partita.engine.partitions.partition.views.ReplicaView;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets strong reads see transactions that are committed but not finished. A read calls this after its read barrier and
 * before it reads the replica. Safe for any number of threads.
 *
 * <p>A transaction is forgotten when the leaders have finished it, which this replica may not have applied. So another read barrier follows
 * the answer "not committed".
 */
final class LockedReads {
    private final ReplicationGroup group;
    private final Supplier<Replica> replica;
    private final Decisions decisions;

    LockedReads(ReplicationGroup group, Supplier<Replica> replica, Decisions decisions) {
        this.group = group;
        this.replica = replica;
        this.decisions = decisions;
    }

    /** What a committed transaction has made of an item, or null if the item is to be read from the replica. */
    @Nullable
    PreparedItem committed(byte[] storageKey) {
        PreparedItem prepared = replica.get().prepared().get(storageKey);
        if (prepared == null || prepared.outcome() == PreparedItem.Outcome.KEPT) {
            return null;
        }
        Share share = replica.get().shares().get(prepared.transaction());
        if (share == null
                ? decisions.isCommitted(prepared.transaction())
                : decisions.commitTime(replica.get().replicaSetId(), share, 0) > 0) {
            return prepared;
        }
        group.readBarrier();
        return null;
    }

    /**
     * Reads one committed state. While no item is locked, that is any state of the store. Otherwise it takes a view.
     *
     * @param ranges all that is read
     * @param isOneRead whether the reading asks the store only once
     */
    <T> T read(Supplier<KeyRanges> ranges, boolean isOneRead, Function<PartitionReader, T> reading) {
        Replica now = replica.get();
        long lockings = now.prepared().lockings();
        if (isOneRead && lockings % 2 == 0) {
            T read = reading.apply(now.reader());
            if (now.prepared().lockings() == lockings) {
                return read;
            }
        }
        KeyRanges all = ranges.get();
        finishCommitted(all);
        try (ReplicaView view = now.openView(all)) {
            view.setTime(view.openedAt());
            finishUpTo(all, view.openedAt());
            view.seal();
            return reading.apply(view.reader());
        }
    }

    /** Finishes the committed transactions that have locked items in some ranges. */
    void finishCommitted(KeyRanges ranges) {
        finish(ranges, 0, Long.MAX_VALUE);
    }

    /** Finishes those that commit at or before a time which this set has closed. The others commit after it, or never. */
    void finishUpTo(KeyRanges ranges, long time) {
        finish(ranges, time, time);
    }

    /** Finishes the committed ones, and cancels the others. */
    void endAll(KeyRanges ranges) {
        Replica now = replica.get();
        now.prepared().matching(ranges::contains).keySet().stream()
                .map(now.shares()::get)
                .filter(Objects::nonNull)
                .forEach(share -> decisions.end(now.replicaSetId(), share));
    }

    private void finish(KeyRanges ranges, long closed, long latest) {
        Replica now = replica.get();
        if (now.prepared().count() == 0) {
            return;
        }
        boolean hasAsked = false;
        for (Map.Entry<TransactionId, List<byte[]>> locks :
                now.prepared().matching(ranges::contains).entrySet()) {
            Share share = now.shares().get(locks.getKey());
            if (share == null) {
                if (decisions.isCommitted(locks.getKey())) {
                    decisions.finish(now.replicaSetId(), new FinishItems(locks.getKey(), locks.getValue(), true));
                }
                hasAsked = true;
            } else if (share.mayCommitBy(latest)) {
                long commitTime = decisions.commitTime(now.replicaSetId(), share, closed);
                if (commitTime > 0 && commitTime <= latest) {
                    decisions.finish(now.replicaSetId(), share, commitTime);
                }
                hasAsked = true;
            }
        }
        if (hasAsked) {
            group.readBarrier();
        }
    }
}
