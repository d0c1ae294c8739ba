/**
 * How the executor reaches tables: handles, keys, cursors, the state that reads see, and waiting for capacity or other writers.
 *
 * <p>Start at {@link io.partita.planner.queries.access.TableHandle}.
 */
@NullMarked
package io.partita.planner.queries.access;

import org.jspecify.annotations.NullMarked;
