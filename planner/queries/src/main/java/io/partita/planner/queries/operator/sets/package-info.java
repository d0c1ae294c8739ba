/**
 * UNION, INTERSECT, EXCEPT and DISTINCT of tuples.
 *
 * <p>Start at {@link io.partita.planner.queries.operator.sets.SetOperations}.
 */
@NullMarked
package io.partita.planner.queries.operator.sets;

import org.jspecify.annotations.NullMarked;
