/**
 * Evaluates expressions on batches of stored items, without decoding them. It decides only what it can compute exactly and without a warning, and
 * leaves every other item to the general evaluation.
 *
 * <p>Start at {@link io.partita.planner.execute.query.batch.BatchExpressions}.
 */
@NullMarked
package io.partita.planner.execute.query.batch;

import org.jspecify.annotations.NullMarked;
