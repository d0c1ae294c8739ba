/**
 * What a statement does, as immutable records that are cached and executed many times.
 *
 * <p>Start at {@link io.partita.planner.plans.Plan}.
 */
@NullMarked
package io.partita.planner.plans;

import org.jspecify.annotations.NullMarked;
