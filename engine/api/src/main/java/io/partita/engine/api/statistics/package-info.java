/**
 * The statistics of a table: a uniform sample of its rows.
 *
 * <p>Start at {@link io.partita.engine.api.statistics.TableStatistics}.
 */
@NullMarked
package io.partita.engine.api.statistics;

import org.jspecify.annotations.NullMarked;
