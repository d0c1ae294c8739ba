/**
 * Produces the rows of a query: reads, operators, spilling, reducers and streams.
 *
 * <p>Start at {@link io.partita.planner.queries.RowOpener}.
 */
@NullMarked
package io.partita.planner.queries;

import org.jspecify.annotations.NullMarked;
