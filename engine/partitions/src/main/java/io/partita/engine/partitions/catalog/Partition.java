package io.partita.engine.partitions.catalog;

import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyPosition;
import org.jspecify.annotations.Nullable;

/**
 * A part of a table or of a global index.
 *
 * @param id unique among all partitions of all tables, and never used again
 * @param range the hashes that it owns
 * @param replicaSetId of the replica set that hosts it; 0 in a store of one process
 * @param lineage the id under which what it holds came into this set: its own, or that of the partition which it was split from
 * @param relocation where it is on its way to, or null if it stays
 */
public record Partition(
        int id,
        HashRange range,
        int replicaSetId,
        int lineage,
        @Nullable Relocation relocation) {
    public Partition {
        if (replicaSetId < 0) {
            throw new IllegalArgumentException("no set has the id " + replicaSetId);
        }
    }

    /** A partition that is new in its set, and stays there. */
    public Partition(int id, HashRange range, int replicaSetId) {
        this(id, range, replicaSetId, id, null);
    }

    /** Whether a set answers for it; while it is frozen none does. */
    public boolean isServedBy(int holderId) {
        return replicaSetId == holderId && (relocation == null || !relocation.frozen());
    }

    /** Whether a set hosts it or is copying it, so that what lies in its range there is needed. */
    public boolean isKeptBy(int holderId) {
        return replicaSetId == holderId || (relocation != null && relocation.to() == holderId);
    }

    /** The id by which a set that keeps it counts what it holds. */
    public int idIn(int holderId) {
        return relocation == null || replicaSetId == holderId ? id : relocation.id();
    }

    /** Whether what a set keeps in the range of both is the same before and after: it has not been elsewhere meanwhile. */
    public boolean continues(Partition before, int holderId) {
        return before.isKeptBy(holderId) && isKeptBy(holderId) && before.lineageIn(holderId) == lineageIn(holderId);
    }

    private int lineageIn(int holderId) {
        return relocation == null || replicaSetId == holderId ? lineage : relocation.id();
    }

    /** On its way to another set, or no longer. */
    Partition with(@Nullable Relocation next) {
        return new Partition(id, range, replicaSetId, lineage, next);
    }

    /** Its left half. */
    Partition until(KeyPosition end) {
        return new Partition(id, new HashRange(range.start(), end), replicaSetId, lineage, null);
    }

    /** Its right half, in the same set. */
    Partition from(KeyPosition start, int rightId) {
        return new Partition(rightId, new HashRange(start, range.end()), replicaSetId, lineage, null);
    }
}
