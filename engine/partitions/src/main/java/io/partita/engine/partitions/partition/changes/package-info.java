/**
 * Records the changes and splits of partitions, so that global indexes and moves can follow them.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.changes.ChangeLog}.
 */
@NullMarked
package io.partita.engine.partitions.partition.changes;

import org.jspecify.annotations.NullMarked;
