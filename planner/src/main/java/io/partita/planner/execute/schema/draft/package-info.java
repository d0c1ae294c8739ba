/**
 * The private layer in which a transaction keeps its definitions, and the rows that outgrow its memory.
 *
 * <p>Start at {@link io.partita.planner.execute.schema.draft.DraftStore}.
 */
@NullMarked
package io.partita.planner.execute.schema.draft;

import org.jspecify.annotations.NullMarked;
