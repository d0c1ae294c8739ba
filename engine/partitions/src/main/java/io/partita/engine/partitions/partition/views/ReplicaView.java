package io.partita.engine.partitions.partition.views;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.guards.IndexedGuards;
import io.partita.engine.partitions.partition.items.PreparedItems;
import io.partita.engine.partitions.partition.items.Share;
import io.partita.engine.partitions.partition.pages.PartitionReader;
import io.partita.engine.partitions.partition.sizes.PartitionSize;
import io.partita.engine.partitions.partition.staging.OverlaidRows;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Some ranges of a replica at one commit time. It is a frozen state of the store, and the changes that arrive later but have at most that
 * time: those of prepared transactions, and those that index maintenance still carries.
 *
 * <p>A view is opened, learns its time, and is sealed when all such changes have arrived. Only then is it read. Safe for any number of threads.
 */
public final class ReplicaView implements AutoCloseable {

    /** How many bytes of changes a view keeps before it knows which of them it needs. */
    private static final long MOST_UNSORTED_BYTES = 16L << 20;

    private final KeyRanges ranges;
    private final OrderedStore.State state;
    private final IndexedGuards guards;
    private final Catalog catalog;
    private final Recorder recorder;
    private final long frozenIndex;
    private final long openedAt;
    private final Runnable onSealed;
    private volatile @Nullable OrderedReads rows;

    /** Collects the changes of some ranges, from before a state is frozen. */
    static final class Recorder {

        private final KeyRanges ranges;
        private final List<Recorded> changes = new ArrayList<>(0);
        private long time = Long.MAX_VALUE;
        private long bytes;

        /** The participants of the transactions that have locked items of the ranges. */
        private final Set<Integer> participants = new HashSet<>(0);

        private long latestCommit;

        /** Whether a transaction of the ledger has written an item, which has no commit time then. */
        private boolean hasTimeless;

        Recorder(KeyRanges ranges) {
            this.ranges = ranges;
        }

        /** @param index of the last command of the batch */
        synchronized void record(long index, StagedWrites writes, List<Share> pieces) {
            pieces.forEach(this::notePiece);
            List<WriteBatch.Change> batch = writes.batch().changes();
            for (int i = 0; i < batch.size() && bytes <= MOST_UNSORTED_BYTES; i++) {
                WriteBatch.Change change = batch.get(i);
                if (writes.timeOf(i) <= time
                        && change.kind() != WriteBatch.Kind.DELETE_RANGE
                        && ranges.contains(change.key())) {
                    changes.add(new Recorded(index, writes.timeOf(i), change));
                    if (change.key()[0] == Space.ITEMS.code()) {
                        latestCommit = Math.max(latestCommit, writes.timeOf(i));
                        hasTimeless |= writes.timeOf(i) == 0;
                    }
                    byte[] value = change.operand();
                    bytes += time < Long.MAX_VALUE ? 0 : change.key().length + (value == null ? 0 : value.length);
                }
            }
        }

        /** Any preparation may be the last one of a transaction that has items of the snapshot in another replica set. */
        private synchronized void notePiece(Share share) {
            latestCommit = Math.max(latestCommit, share.time() + 1);
            if (share.storageKeys().stream().anyMatch(ranges::contains)) {
                participants.addAll(share.plan().participants());
            }
        }
    }

    private record Recorded(long index, long time, WriteBatch.Change change) {}

    /**
     * @param frozenIndex of the last command that the state has
     * @param openedAt not below the time of any change in the state
     */
    ReplicaView(
            OrderedStore.State state,
            IndexedGuards guards,
            Catalog catalog,
            Recorder recorder,
            long frozenIndex,
            long openedAt,
            Runnable onSealed) {
        this.ranges = recorder.ranges;
        this.state = state;
        this.guards = guards;
        this.catalog = catalog;
        this.recorder = recorder;
        this.frozenIndex = frozenIndex;
        this.openedAt = openedAt;
        this.onSealed = onSealed;
    }

    public KeyRanges ranges() {
        return ranges;
    }

    /** The time of the replica set when the view was opened. Its own time cannot be earlier. */
    public long openedAt() {
        return openedAt;
    }

    /** The highest commit time that the writes and preparations since the opening may stand for. Ask before {@link #setTime}. */
    public long latestCommit() {
        synchronized (recorder) {
            return recorder.bytes > MOST_UNSORTED_BYTES ? Long.MAX_VALUE : recorder.latestCommit;
        }
    }

    /** Notes a transaction that had locked items of the ranges before the opening. */
    public void dependOn(Share share) {
        synchronized (recorder) {
            recorder.participants.addAll(share.plan().participants());
        }
    }

    /** Whether the logs of some replica sets alone decide when its items change. */
    public boolean isDecidedBy(List<Integer> replicaSetIds) {
        synchronized (recorder) {
            return !recorder.hasTimeless && replicaSetIds.containsAll(recorder.participants);
        }
    }

    /** Whether an item may have been written since the state was frozen. Ask before {@link #setTime}. */
    public boolean isOvertaken() {
        return isOvertaken(each -> true);
    }

    /**
     * The same for two kinds of changes: of items that are locked in the frozen state, whose transactions may have been committed by then, and those
     * that the view would take in because they are not after {@link #openedAt}.
     */
    public boolean isOvertakenAtOpening() {
        return isOvertaken(each -> each.time() <= openedAt
                || PreparedItems.isLockedIn(state, each.change().key()));
    }

    private boolean isOvertaken(Predicate<Recorded> counts) {
        List<Recorded> changes;
        synchronized (recorder) {
            if (recorder.bytes > MOST_UNSORTED_BYTES) {
                return true;
            }
            changes = List.copyOf(recorder.changes);
        }
        return changes.stream()
                .filter(each -> each.index() > frozenIndex && each.change().key()[0] == Space.ITEMS.code())
                .anyMatch(counts);
    }

    /**
     * Sets its time.
     *
     * @throws StoreException MOVED if too much was written since it was opened; the caller opens another one
     */
    public void setTime(long time) {
        synchronized (recorder) {
            if (recorder.bytes > MOST_UNSORTED_BYTES) {
                throw new StoreException(ErrorCode.MOVED, "Too much was written while a snapshot was opened");
            }
            recorder.time = time;
        }
    }

    /** Ends the collection of changes. */
    public void seal() {
        onSealed.run();
        NavigableMap<byte[], WriteBatch.Change> later = new TreeMap<>(Arrays::compareUnsigned);
        synchronized (recorder) {
            if (rows == null) {
                for (Recorded each : recorder.changes) {
                    if (each.index() > frozenIndex && each.time() <= recorder.time) {
                        later.put(each.change().key(), each.change());
                    }
                }
                recorder.changes.clear();
                rows = later.isEmpty() ? state : new OverlaidRows(state, later);
            }
        }
    }

    public boolean isSealed() {
        return rows != null;
    }

    /** Reads the sealed view. */
    public PartitionReader reader() {
        return new PartitionReader(
                Objects.requireNonNull(rows, "a view is read before it is sealed"), () -> guards, () -> catalog);
    }

    /** How many entries a partition has, by the sizes of the frozen state; empty if these are estimates. */
    public OptionalLong count(Keyspace keyspace, Partition partition) {
        if (state.get(SystemKeys.estimate(partition.id())) != null
                || !catalog.forks().isCounted(keyspace.all().from())) {
            return OptionalLong.empty();
        }
        byte[] sizes = state.get(SystemKeys.statistics(partition.id()));
        long frozen = sizes == null
                ? 0
                : PartitionSize.decode(partition.id(), sizes).of(keyspace.id()).items();
        return OptionalLong.of(
                frozen + (rows instanceof OverlaidRows later ? later.growth(keyspace.range(partition.range())) : 0));
    }

    @Override
    public void close() {
        onSealed.run();
        state.close();
    }
}
