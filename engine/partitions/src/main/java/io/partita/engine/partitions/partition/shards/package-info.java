/**
 * The records of streams in a replica.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.shards.ShardWriter}.
 */
@NullMarked
package io.partita.engine.partitions.partition.shards;

import org.jspecify.annotations.NullMarked;
