/**
 * The uncommitted state of a replica, which the commands of one batch read and change.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.staging.StagedWrites}.
 */
@NullMarked
package io.partita.engine.partitions.partition.staging;

import org.jspecify.annotations.NullMarked;
