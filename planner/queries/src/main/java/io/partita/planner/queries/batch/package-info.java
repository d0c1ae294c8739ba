/**
 * Evaluates expressions on batches of stored items, without decoding them. It decides only what it can compute exactly and without a warning, and
 * leaves every other item to the general evaluation.
 *
 * <p>Start at {@link io.partita.planner.queries.batch.BatchExpressions}.
 */
@NullMarked
package io.partita.planner.queries.batch;

import org.jspecify.annotations.NullMarked;
