/**
 * The statements that would replace a scan by a range or by lookups. They depend on the whole plan and on the store, so they are found only for
 * EXPLAIN and for a refusal.
 *
 * <p>Start at {@link io.partita.planner.statements.inspect.advice.OrderAdvice}.
 */
@NullMarked
package io.partita.planner.statements.inspect.advice;

import org.jspecify.annotations.NullMarked;
