package io.partita.engine.api.statistics;

import org.jspecify.annotations.Nullable;

/**
 * Asks for the statistics of a table.
 *
 * @param known those that the caller has, which need not be sent again
 * @param renews whether to take a new sample, however few rows have changed
 */
public record StatisticsRequest(String table, @Nullable TableStatistics known, boolean renews) {}
