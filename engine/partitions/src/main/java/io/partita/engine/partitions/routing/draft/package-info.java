/**
 * Transactions on forks of tables: their steps, their records for streams, and their end when a client is lost.
 *
 * <p>Start at {@link io.partita.engine.partitions.routing.draft.Drafts}.
 */
@NullMarked
package io.partita.engine.partitions.routing.draft;

import org.jspecify.annotations.NullMarked;
