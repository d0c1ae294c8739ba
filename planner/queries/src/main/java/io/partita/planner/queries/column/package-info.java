/**
 * Scalars over batches of rows. Kernels cover logic, comparisons, arithmetic and the functions of times; every other scalar, and every value that a
 * kernel leaves open, is evaluated as it is for a single row.
 *
 * <p>Start at {@link io.partita.planner.queries.column.BatchScalars}.
 */
@NullMarked
package io.partita.planner.queries.column;

import org.jspecify.annotations.NullMarked;
