/**
 * Turns the change of one row into a conditional request, or a few.
 *
 * <p>Start at {@link io.partita.planner.writes.request.RowPut}.
 */
@NullMarked
package io.partita.planner.writes.request;

import org.jspecify.annotations.NullMarked;
