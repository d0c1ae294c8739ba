/**
 * Produces the rows of a query: reads, operators, spilling, reducers and streams.
 *
 * <p>Start at {@link io.partita.planner.execute.query.RowOpener}.
 */
@NullMarked
package io.partita.planner.execute.query;

import org.jspecify.annotations.NullMarked;
