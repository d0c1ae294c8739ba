/**
 * Applies changes of nodes, replica sets and tasks in the metadata set.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.membership.ClusterWriter}.
 */
@NullMarked
package io.partita.engine.partitions.partition.membership;

import org.jspecify.annotations.NullMarked;
