/**
 * Bounds on the time and heap that planning and single values may take.
 *
 * <p>Start at {@link io.partita.planner.model.limit.PlanningWork}.
 */
@NullMarked
package io.partita.planner.model.limit;

import org.jspecify.annotations.NullMarked;
