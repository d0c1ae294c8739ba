package io.partita.engine.partitions.catalog;

import io.partita.engine.partitions.keyspace.HashRange;

/**
 * A shard of a stream: one partition, from one split or move to the next.
 *
 * @param number from 1 on, in the order in which the shards of the stream were opened
 * @param parent the number of the shard that had its hashes before, or 0
 * @param closedVersion the version of the catalog that has closed it, or 0 while it is open
 * @param closedMillis a time at which it was closed already, or 0 if none is noted yet
 */
public record StreamShard(
        int number,
        int parent,
        int partition,
        HashRange range,
        int replicaSetId,
        long closedVersion,
        long closedMillis) {
    public boolean isOpen() {
        return closedVersion == 0;
    }

    boolean isOf(Partition other) {
        return other.id() == partition && other.range().equals(range);
    }

    StreamShard closed(long version, long millis) {
        return new StreamShard(number, parent, partition, range, replicaSetId, version, millis);
    }
}
