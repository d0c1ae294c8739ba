/**
 * Takes, keeps and renews the statistics of tables.
 *
 * <p>Start at {@link io.partita.engine.partitions.statistics.StatisticsKeeper}.
 */
@NullMarked
package io.partita.engine.partitions.statistics;

import org.jspecify.annotations.NullMarked;
