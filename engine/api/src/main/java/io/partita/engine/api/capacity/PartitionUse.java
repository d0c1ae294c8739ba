package io.partita.engine.api.capacity;

/**
 * The use of a partition in the last ten seconds. It is an estimate, in which scans count evenly for all partitions.
 *
 * @param firstHash of the partition keys that it owns, without a sign
 * @param replicaSet that hosts it; 0 in a store of one process
 * @param placement of its table: colocated, gathering or spread; empty if the server does not say
 * @param reason for that, in words
 */
public record PartitionUse(
        Dimension dimension,
        int partition,
        long firstHash,
        long lastHash,
        int replicaSet,
        double unitsPerSecond,
        String placement,
        String reason) {

    public PartitionUse(
            Dimension dimension, int partition, long firstHash, long lastHash, int replicaSet, double unitsPerSecond) {
        this(dimension, partition, firstHash, lastHash, replicaSet, unitsPerSecond, "", "");
    }
}
