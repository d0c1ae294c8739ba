/**
 * Values of the type INTERVAL: their arithmetic and their text.
 *
 * <p>Start at {@link io.partita.planner.model.interval.Interval}.
 */
@NullMarked
package io.partita.planner.model.interval;

import org.jspecify.annotations.NullMarked;
