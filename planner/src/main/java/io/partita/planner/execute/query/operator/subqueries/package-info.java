/**
 * Subqueries that are executed for the rows of the query around them, because they are no joins.
 *
 * <p>Start at {@link io.partita.planner.execute.query.operator.subqueries.ExecutedSubqueries}.
 */
@NullMarked
package io.partita.planner.execute.query.operator.subqueries;

import org.jspecify.annotations.NullMarked;
