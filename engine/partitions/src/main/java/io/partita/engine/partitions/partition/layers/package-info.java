/**
 * Lays the keyspaces of forks over those of their sources, and folds them into their tables after a commit.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.layers.LayeredStore}.
 */
@NullMarked
package io.partita.engine.partitions.partition.layers;

import org.jspecify.annotations.NullMarked;
