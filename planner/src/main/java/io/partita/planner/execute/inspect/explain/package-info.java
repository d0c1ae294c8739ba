/**
 * Plans as text and as JSON.
 *
 * <p>Start at {@link io.partita.planner.execute.inspect.explain.PlanExplanation}.
 */
@NullMarked
package io.partita.planner.execute.inspect.explain;

import org.jspecify.annotations.NullMarked;
