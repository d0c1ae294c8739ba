/**
 * Plans as text and as JSON.
 *
 * <p>Start at {@link io.partita.planner.execute.explain.PlanExplanation}.
 */
@NullMarked
package io.partita.planner.execute.explain;

import org.jspecify.annotations.NullMarked;
