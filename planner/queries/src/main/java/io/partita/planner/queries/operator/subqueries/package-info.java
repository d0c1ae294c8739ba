/**
 * Subqueries that are executed for the rows of the query around them, because they are no joins.
 *
 * <p>Start at {@link io.partita.planner.queries.operator.subqueries.ExecutedSubqueries}.
 */
@NullMarked
package io.partita.planner.queries.operator.subqueries;

import org.jspecify.annotations.NullMarked;
