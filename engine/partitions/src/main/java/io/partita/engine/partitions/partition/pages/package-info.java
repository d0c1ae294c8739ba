/**
 * Reads items and pages from the committed state of a partition.
 *
 * <p>Start at {@link io.partita.engine.partitions.partition.pages.PartitionReader}.
 */
@NullMarked
package io.partita.engine.partitions.partition.pages;

import org.jspecify.annotations.NullMarked;
