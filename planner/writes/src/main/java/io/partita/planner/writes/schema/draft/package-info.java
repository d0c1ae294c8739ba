/**
 * The catalog of a transaction with definitions or very many rows, and the forks in which the engine keeps its tables.
 *
 * <p>Start at {@link io.partita.planner.writes.schema.draft.DraftStore}.
 */
@NullMarked
package io.partita.planner.writes.schema.draft;

import org.jspecify.annotations.NullMarked;
