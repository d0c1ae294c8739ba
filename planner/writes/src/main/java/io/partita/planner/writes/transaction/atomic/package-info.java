/**
 * Runs one statement as a transaction of its own, or in parts, or as a dry run.
 *
 * <p>Start at {@link io.partita.planner.writes.transaction.atomic.AtomicStatement}.
 */
@NullMarked
package io.partita.planner.writes.transaction.atomic;

import org.jspecify.annotations.NullMarked;
