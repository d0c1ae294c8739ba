/**
 * Sorts stored keys and values in bounded memory, for loads and new indexes.
 *
 * <p>Start at {@link io.partita.engine.partitions.load.sort.EntrySorter}.
 */
@NullMarked
package io.partita.engine.partitions.load.sort;

import org.jspecify.annotations.NullMarked;
