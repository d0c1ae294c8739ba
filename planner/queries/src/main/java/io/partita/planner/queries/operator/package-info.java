/**
 * The operators above table accesses: joins, groups, sets, windows and subqueries. They work on tuples.
 *
 * <p>Start at {@link io.partita.planner.queries.operator.tuples}.
 */
@NullMarked
package io.partita.planner.queries.operator;

import org.jspecify.annotations.NullMarked;
