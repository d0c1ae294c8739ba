/**
 * What the sample of a table says of conditions and of the values of columns.
 *
 * <p>Start at {@link io.partita.planner.catalog.statistics.SampledRows}.
 */
@NullMarked
package io.partita.planner.catalog.statistics;

import org.jspecify.annotations.NullMarked;
