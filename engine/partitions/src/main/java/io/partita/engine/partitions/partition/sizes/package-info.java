/**
 * Counts the items and bytes of partitions and item collections.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.sizes.Statistics}.
 */
@NullMarked
package io.partita.engine.partitions.partition.sizes;

import org.jspecify.annotations.NullMarked;
