/**
 * Builds the relational tree of a query, and plans it. Only this package and those below it use Calcite.
 *
 * <p>Start at {@link io.partita.planner.optimizer.algebra.RelationPlanner}.
 */
@NullMarked
package io.partita.planner.optimizer.algebra;

import org.jspecify.annotations.NullMarked;
