/**
 * Ranges and orders of keys: their rows, and how much they read.
 *
 * <p>Start at {@link io.partita.tck.sql.ranges.RandomRangesTest}.
 */
package io.partita.tck.sql.ranges;
