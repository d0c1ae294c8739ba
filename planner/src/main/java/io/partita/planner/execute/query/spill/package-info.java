/**
 * Temporary files for the rows that do not fit into the memory of a statement.
 *
 * <p>Start at {@link io.partita.planner.execute.query.spill.RowFile}.
 */
@NullMarked
package io.partita.planner.execute.query.spill;

import org.jspecify.annotations.NullMarked;
