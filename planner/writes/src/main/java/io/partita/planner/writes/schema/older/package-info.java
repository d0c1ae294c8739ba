/**
 * Finishes the commits of drafts that release 0.5.0 has left in journals. The fixtures are {@code drafts.tgz} and {@code left-by-0.5.0.tgz}.
 *
 * <p>Start at {@link io.partita.planner.writes.schema.older.JournalRecovery}.
 */
@NullMarked
package io.partita.planner.writes.schema.older;

import org.jspecify.annotations.NullMarked;
