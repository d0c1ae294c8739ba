/**
 * The part of a plan that needs only one page at a time: conditions, computed columns, and then partial aggregates,
 * the first rows of an order, or distinct rows. It runs in Partita's engine, or on the threads that read the pages.
 *
 * <p>Start at {@link io.partita.planner.queries.reduction.ReducedRead}.
 */
@NullMarked
package io.partita.planner.queries.reduction;

import org.jspecify.annotations.NullMarked;
