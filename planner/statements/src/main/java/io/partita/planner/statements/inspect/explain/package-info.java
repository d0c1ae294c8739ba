/**
 * Plans as text and as JSON.
 *
 * <p>Start at {@link io.partita.planner.statements.inspect.explain.PlanExplanation}.
 */
@NullMarked
package io.partita.planner.statements.inspect.explain;

import org.jspecify.annotations.NullMarked;
