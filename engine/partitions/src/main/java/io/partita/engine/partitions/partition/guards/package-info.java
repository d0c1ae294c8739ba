/**
 * Answers for the guards of unique values from their indexes, so that a store of one process need not store them.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.guards.IndexedGuards}.
 */
@NullMarked
package io.partita.engine.partitions.partition.guards;

import org.jspecify.annotations.NullMarked;
