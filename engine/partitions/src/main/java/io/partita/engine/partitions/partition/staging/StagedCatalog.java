package io.partita.engine.partitions.partition.staging;

import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.CatalogEncoding;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.storage.WriteBatch;
import org.jspecify.annotations.Nullable;

/** The catalog as committed, which any thread may read, and as it will be with what is staged. */
public final class StagedCatalog {
    private final int replicaSetId;
    private volatile Catalog committed;
    private Catalog staged;

    /** @param replicaSetId the replica set of which this is the catalog */
    public StagedCatalog(int replicaSetId, Catalog committed) {
        this.replicaSetId = replicaSetId;
        this.committed = committed;
        this.staged = committed;
    }

    public int replicaSetId() {
        return replicaSetId;
    }

    public Catalog committed() {
        return committed;
    }

    /** What a command that is being staged sees. */
    public Catalog staged() {
        return staged;
    }

    /** What a storage key belongs to, if this set answers for it, or null; with what is staged. */
    public @Nullable PartitionPlace served(byte[] storageKey) {
        return served(staged.place(storageKey));
    }

    /** The place of a partition, if this set answers for it, or null; with what is staged. */
    public @Nullable PartitionPlace served(int partition) {
        return served(staged.place(partition));
    }

    private @Nullable PartitionPlace served(@Nullable PartitionPlace place) {
        return place == null
                        || !place.partition().isServedBy(replicaSetId)
                        || staged.forks().isClosed(place.keyspace())
                ? null
                : place;
    }

    /** The place of a partition, if this set hosts it, or null; with what is staged. */
    public @Nullable PartitionPlace hosted(int partition) {
        return hosted(staged.place(partition));
    }

    /** What a storage key belongs to, if this set hosts it, or null; with what is staged. */
    public @Nullable PartitionPlace hosted(byte[] storageKey) {
        return hosted(staged.place(storageKey));
    }

    private @Nullable PartitionPlace hosted(@Nullable PartitionPlace place) {
        return place == null || place.partition().replicaSetId() != replicaSetId ? null : place;
    }

    public boolean isStaged() {
        return staged != committed;
    }

    public void stage(Catalog next) {
        staged = next;
    }

    public void writeTo(WriteBatch batch) {
        if (staged != committed) {
            CatalogEncoding.write(batch, committed, staged);
        }
    }

    /** The batch was committed. */
    public void publish() {
        committed = staged;
    }

    /** The batch was not committed. */
    public void discard() {
        staged = committed;
    }
}
