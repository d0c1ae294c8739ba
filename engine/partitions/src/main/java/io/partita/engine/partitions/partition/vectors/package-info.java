/** Searches the vector indexes of a replica, and tells their graphs of its commits.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.vectors.ReplicaVectors}. */
@NullMarked
package io.partita.engine.partitions.partition.vectors;

import org.jspecify.annotations.NullMarked;
