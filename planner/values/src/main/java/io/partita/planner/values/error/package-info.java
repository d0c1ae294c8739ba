/**
 * Refusals and failures of the query layer, each with its SQLSTATE.
 *
 * <p>Start at {@link io.partita.planner.values.error.QueryException}.
 */
@NullMarked
package io.partita.planner.values.error;

import org.jspecify.annotations.NullMarked;
