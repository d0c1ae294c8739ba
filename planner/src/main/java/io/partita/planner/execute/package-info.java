/**
 * Dispatches each plan to the package that executes it. Each of {@code access}, {@code query} and {@code write} may use
 * the ones before it. {@code schema} may use those three, and {@code inspect} all four.
 *
 * <p>Start at {@link io.partita.planner.execute.PlanExecutor}.
 */
@NullMarked
package io.partita.planner.execute;

import org.jspecify.annotations.NullMarked;
