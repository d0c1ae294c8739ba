/**
 * How the executor reaches tables: keys, cursors, the state that reads see, and waiting for capacity or other writers.
 *
 * <p>Start at {@link io.partita.planner.execute.access.Cursor}.
 */
@NullMarked
package io.partita.planner.execute.access;

import org.jspecify.annotations.NullMarked;
