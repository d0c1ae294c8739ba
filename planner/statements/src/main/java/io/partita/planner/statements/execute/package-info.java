/**
 * Dispatches each plan to the package that executes it.
 *
 * <p>Start at {@link io.partita.planner.statements.execute.PlanExecutor}.
 */
@NullMarked
package io.partita.planner.statements.execute;

import org.jspecify.annotations.NullMarked;
