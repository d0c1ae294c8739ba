/**
 * The rows of a replica as they are at one commit time, while the replica goes on.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.views.ReplicaView}.
 */
@NullMarked
package io.partita.engine.partitions.partition.views;

import org.jspecify.annotations.NullMarked;
