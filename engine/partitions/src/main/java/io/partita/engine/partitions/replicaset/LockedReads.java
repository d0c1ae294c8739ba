package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.items.PreparedItem;
import io.partita.engine.partitions.partition.items.Share;
import io.partita.engine.partitions.partition.pages.PartitionReader;
import io.partita.engine.partitions.partition.views.ReplicaView;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.ArrayList;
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
    /** How many transactions a read asks about at the same time. */
    private static final int ROUND = 32;

    private final ReplicationGroup group;
    private final Supplier<Replica> replica;
    private final Decisions decisions;
    private final @Nullable WritePauses pauses;

    LockedReads(ReplicationGroup group, Supplier<Replica> replica, Decisions decisions, @Nullable WritePauses pauses) {
        this.group = group;
        this.replica = replica;
        this.decisions = decisions;
        this.pauses = pauses;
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
                : decisions.commitTime(replica.get().replicaSetId(), share, 0).get() > 0) {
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
        try (ReplicaView view = viewOfOneMoment(ranges.get())) {
            view.seal();
            return reading.apply(view.reader());
        }
    }

    /**
     * Opens a view of the items as they are at one moment of this call. It has its time, and is not sealed. If a write overtakes the first
     * attempt, writes pause for the others.
     */
    ReplicaView viewOfOneMoment(KeyRanges ranges) {
        ReplicaView view = attemptView(ranges);
        if (view == null && pauses != null) {
            try (WritePauses.Pause pause =
                    pauses.pause(ranges, new WritePauses.Turn(WritePauses.MOST_OVERTAKEN, 0, 0))) {
                pause.await();
                for (int overtaken = 1; view == null && overtaken < WritePauses.MOST_OVERTAKEN; overtaken++) {
                    view = attemptView(ranges);
                }
            }
        }
        if (view == null) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE, "Transactions kept changing the items of a strong read; try again");
        }
        return view;
    }

    /**
     * Returns null if the frozen state may lack a write of its moment. A transaction commits with its last preparation, perhaps in another set, so its
     * commit time does not say whether that was before the state was frozen.
     */
    @Nullable
    ReplicaView attemptView(KeyRanges ranges) {
        finishCommitted(ranges);
        ReplicaView view = replica.get().openView(ranges);
        try {
            if (pauses == null) {
                view.setTime(view.openedAt());
                finishUpTo(ranges, view.openedAt());
                return view;
            }
            finishCommitted(ranges, view.openedAt());
            if (view.isOvertakenAtOpening()) {
                view.close();
                return null;
            }
            view.setTime(view.openedAt());
            return view;
        } catch (RuntimeException failure) {
            view.close();
            throw failure;
        }
    }

    /** Finishes the committed transactions that have locked items in some ranges. */
    void finishCommitted(KeyRanges ranges) {
        finishCommitted(ranges, 0);
    }

    /** The same; those that are prepared here but not committed can then only commit after a time. */
    void finishCommitted(KeyRanges ranges, long time) {
        finish(ranges, time, Long.MAX_VALUE);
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
        List<Share> shares = new ArrayList<>();
        for (Map.Entry<TransactionId, List<byte[]>> locks :
                now.prepared().matching(ranges::contains).entrySet()) {
            Share share = now.shares().get(locks.getKey());
            if (share == null) {
                if (decisions.isCommitted(locks.getKey())) {
                    decisions.finish(now.replicaSetId(), new FinishItems(locks.getKey(), locks.getValue(), true));
                }
                hasAsked = true;
            } else if (share.mayCommitBy(latest)) {
                shares.add(share);
            }
        }
        for (int from = 0; from < shares.size(); from += ROUND) {
            finishShares(shares.subList(from, Math.min(shares.size(), from + ROUND)), closed, latest);
        }
        if (hasAsked || !shares.isEmpty()) {
            group.readBarrier();
        }
    }

    private void finishShares(List<Share> shares, long closed, long latest) {
        int replicaSetId = replica.get().replicaSetId();
        List<Pending<Long>> commitTimes = shares.stream()
                .map(share -> decisions.commitTime(replicaSetId, share, closed))
                .toList();
        List<Pending<?>> finished = new ArrayList<>();
        for (int i = 0; i < shares.size(); i++) {
            long commitTime = commitTimes.get(i).get();
            if (commitTime > 0 && commitTime <= latest) {
                finished.add(decisions.finish(replicaSetId, shares.get(i), commitTime));
            }
        }
        finished.forEach(Pending::get);
    }
}
