/**
 * Text to plan.
 *
 * <p>Start at {@link io.partita.planner.optimizer.compile.StatementCompiler}.
 */
@NullMarked
package io.partita.planner.optimizer.compile;

import org.jspecify.annotations.NullMarked;
