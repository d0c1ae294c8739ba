/**
 * Values of the type INTERVAL: their arithmetic and their text.
 *
 * <p>Start at {@link io.partita.planner.values.interval.Interval}.
 */
@NullMarked
package io.partita.planner.values.interval;

import org.jspecify.annotations.NullMarked;
