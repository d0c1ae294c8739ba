/**
 * Refusals and failures of the query layer, each with its SQLSTATE.
 *
 * <p>Start at {@link io.partita.planner.model.error.QueryException}.
 */
@NullMarked
package io.partita.planner.model.error;

import org.jspecify.annotations.NullMarked;
