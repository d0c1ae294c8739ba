/**
 * Bounds on the time and heap that planning and single values may take.
 *
 * <p>Start at {@link io.partita.planner.values.limit.PlanningWork}.
 */
@NullMarked
package io.partita.planner.values.limit;

import org.jspecify.annotations.NullMarked;
