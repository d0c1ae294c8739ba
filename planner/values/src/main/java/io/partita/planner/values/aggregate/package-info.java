/**
 * Aggregate and window functions.
 *
 * <p>Start at {@link io.partita.planner.values.aggregate.AggregateFunction}.
 */
@NullMarked
package io.partita.planner.values.aggregate;

import org.jspecify.annotations.NullMarked;
