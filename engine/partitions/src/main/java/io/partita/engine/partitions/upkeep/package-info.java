/**
 * What the leader of a replica set removes in the background: expired items, and old records of streams.
 *
 * <p>Start at {@link io.partita.engine.partitions.upkeep.ExpirySweep}.
 */
@NullMarked
package io.partita.engine.partitions.upkeep;

import org.jspecify.annotations.NullMarked;
