package io.partita.engine.partitions.partition.views;

import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.guards.IndexedGuards;
import io.partita.engine.partitions.partition.items.Share;
import io.partita.engine.partitions.partition.staging.ServedRanges;
import io.partita.engine.partitions.partition.staging.StagedTime;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import io.partita.engine.storage.OrderedStore;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Opens the views of a replica, and hands them the batches that are committed until they are sealed. Neither side waits for a disk that the
 * other one uses. One thread commits; any thread may open a view.
 */
public final class ViewSource {

    private static final byte[] APPLIED_INDEX = SystemKeys.appliedIndex();

    private final OrderedStore store;
    private final StagedTime time;
    private final Supplier<IndexedGuards> guards;
    private final Supplier<Catalog> catalog;
    private final Set<ReplicaView.Recorder> recorders = ConcurrentHashMap.newKeySet();

    /** The index of the batch that may be in the store but is not published in memory, or 0. */
    private volatile long unpublished;

    public ViewSource(OrderedStore store, StagedTime time, Supplier<IndexedGuards> guards, Supplier<Catalog> catalog) {
        this.store = store;
        this.time = time;
        this.guards = guards;
        this.catalog = catalog;
    }

    /** A view of what is committed. When this returns, the locks and the time in memory are at least as new. */
    public ReplicaView open(KeyRanges ranges) {
        ReplicaView.Recorder recorder = new ReplicaView.Recorder(ranges);
        recorders.add(recorder);
        OrderedStore.State state = null;
        try {
            Catalog tables;
            IndexedGuards indexed;
            long index;
            // The catalog says how the rows of the state are to be read, so both have to be of one moment.
            do {
                if (state != null) {
                    state.close();
                    state = null;
                }
                tables = catalog.get();
                state = store.freeze();
                byte[] row = state.get(APPLIED_INDEX);
                index = row == null ? 0 : ByteBuffer.wrap(row).getLong();
                while (index != 0 && index == unpublished) {
                    LockSupport.parkNanos(1);
                }
                indexed = guards.get();
            } while (!tables.equals(catalog.get()));
            ServedRanges.checkOpen(tables, ranges);
            return new ReplicaView(
                    state, indexed, tables, recorder, index, time.committed(), () -> recorders.remove(recorder));
        } catch (RuntimeException failure) {
            recorders.remove(recorder);
            if (state != null) {
                state.close();
            }
            throw failure;
        }
    }

    /** A batch is about to go to the store. */
    public void committing(long index) {
        unpublished = index;
    }

    /** The batch is in the store. The views get it before the locks that it ends are gone from memory. */
    public void record(long index, StagedWrites writes, List<Share> pieces) {
        if (!recorders.isEmpty()) {
            recorders.forEach(recorder -> recorder.record(index, writes, pieces));
        }
    }

    /** The batch is published or discarded. */
    public void ended() {
        unpublished = 0;
    }
}
