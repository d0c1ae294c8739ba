/**
 * Turns correlated subqueries into joins, where that gives the same rows.
 *
 * <p>Start at {@link io.partita.planner.optimizer.algebra.decorrelation.Decorrelation}.
 */
@NullMarked
package io.partita.planner.optimizer.algebra.decorrelation;

import org.jspecify.annotations.NullMarked;
