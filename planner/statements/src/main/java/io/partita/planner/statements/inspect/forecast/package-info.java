/**
 * What a finished plan will cost with the arguments of one execution, and how sure that is. EXPLAIN shows it, and the
 * scan policy judges it. The choice between paths is the job of {@link io.partita.planner.plans.path.CostModel}.
 *
 * <p>Start at {@link io.partita.planner.statements.inspect.forecast.Forecast}.
 */
@NullMarked
package io.partita.planner.statements.inspect.forecast;

import org.jspecify.annotations.NullMarked;
