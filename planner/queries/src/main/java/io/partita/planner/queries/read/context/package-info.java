/**
 * What one read works with: its store, its key conditions, its demand for rows, and the limits of scans.
 *
 * <p>Start at {@link io.partita.planner.queries.read.context.ReadContext}.
 */
@NullMarked
package io.partita.planner.queries.read.context;

import org.jspecify.annotations.NullMarked;
