/**
 * The operators above table accesses: joins, groups, sets, windows and subqueries. They work on tuples.
 *
 * <p>Start at {@link io.partita.planner.execute.query.operator.tuples}.
 */
@NullMarked
package io.partita.planner.execute.query.operator;

import org.jspecify.annotations.NullMarked;
