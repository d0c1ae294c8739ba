/**
 * Fills the new partitions that result from a move or a split.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.moves.MoveWriter}.
 */
@NullMarked
package io.partita.engine.partitions.partition.moves;

import org.jspecify.annotations.NullMarked;
