/**
 * Estimates the items and rows of paths: from the schema, then from statistics, and last by fixed shares.
 *
 * <p>Start at {@link io.partita.planner.optimizer.estimate.Estimator}.
 */
@NullMarked
package io.partita.planner.optimizer.estimate;

import org.jspecify.annotations.NullMarked;
