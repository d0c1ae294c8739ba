/**
 * Estimates the items and rows of paths: from the schema, then from statistics, and last by fixed shares.
 *
 * <p>Start at {@link io.partita.planner.optimize.estimate.Estimator}.
 */
@NullMarked
package io.partita.planner.optimize.estimate;

import org.jspecify.annotations.NullMarked;
