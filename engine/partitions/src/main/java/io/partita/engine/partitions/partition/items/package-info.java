/**
 * Applies writes to items and index entries, and keeps the locks of items.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.items.ItemWriter}.
 */
@NullMarked
package io.partita.engine.partitions.partition.items;

import org.jspecify.annotations.NullMarked;
