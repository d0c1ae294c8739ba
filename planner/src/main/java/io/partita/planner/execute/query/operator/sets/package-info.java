/**
 * UNION, INTERSECT, EXCEPT and DISTINCT of tuples.
 *
 * <p>Start at {@link io.partita.planner.execute.query.operator.sets.SetOperations}.
 */
@NullMarked
package io.partita.planner.execute.query.operator.sets;

import org.jspecify.annotations.NullMarked;
