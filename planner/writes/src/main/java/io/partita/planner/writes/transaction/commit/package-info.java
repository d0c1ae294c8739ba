/**
 * Turns the tracked items into one request, and explains its failure.
 *
 * <p>Start at {@link io.partita.planner.writes.transaction.commit.Commit}.
 */
@NullMarked
package io.partita.planner.writes.transaction.commit;

import org.jspecify.annotations.NullMarked;
