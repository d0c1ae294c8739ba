/**
 * Temporary files for the rows that do not fit into the memory of a statement.
 *
 * <p>Start at {@link io.partita.planner.queries.spill.RowFile}.
 */
@NullMarked
package io.partita.planner.queries.spill;

import org.jspecify.annotations.NullMarked;
