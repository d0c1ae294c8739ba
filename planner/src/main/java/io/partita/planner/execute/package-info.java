/**
 * Plan to rows.
 *
 * <p>Start at {@link io.partita.planner.execute.PlanExecutor}.
 */
@NullMarked
package io.partita.planner.execute;

import org.jspecify.annotations.NullMarked;
