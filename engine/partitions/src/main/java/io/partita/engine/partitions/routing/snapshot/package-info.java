/**
 * Reads of one state across replica sets: optimistic reads, and snapshots from their opening to their release.
 *
 * <p>Start at {@link io.partita.engine.partitions.routing.snapshot.Snapshots}.
 */
@NullMarked
package io.partita.engine.partitions.routing.snapshot;

import org.jspecify.annotations.NullMarked;
