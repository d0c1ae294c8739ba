/**
 * The rules that move filters, projections, orders and limits into table accesses.
 *
 * <p>Start at {@link io.partita.planner.optimize.algebra.rule.Rewrites}.
 */
@NullMarked
package io.partita.planner.optimize.algebra.rule;

import org.jspecify.annotations.NullMarked;
