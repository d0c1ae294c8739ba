/**
 * Reads the stream of a table for {@code CHANGES}.
 *
 * <p>Start at {@link io.partita.planner.execute.changes.ChangeTuples}.
 */
@NullMarked
package io.partita.planner.execute.changes;

import org.jspecify.annotations.NullMarked;
