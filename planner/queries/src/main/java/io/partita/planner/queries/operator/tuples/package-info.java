/**
 * Rows of numbered columns: making them of items, filtering, unfolding, ordering and comparing them.
 *
 * <p>Start at {@link io.partita.planner.queries.operator.tuples.Columns}.
 */
@NullMarked
package io.partita.planner.queries.operator.tuples;

import org.jspecify.annotations.NullMarked;
