package io.partita.engine.partitions.replicaset;

/**
 * The two ways in which a leader puts its writes before or after a snapshot. A store of one process needs neither, because its commit times have the
 * order of real time.
 *
 * @param marks through which all read barriers of the replica set pass
 */
public record WriteOrder(MarkedGroup marks, WritePauses pauses) {}
