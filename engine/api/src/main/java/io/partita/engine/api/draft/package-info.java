/**
 * What a transaction with definitions or very many rows asks of Partita's engine. It works on forks of its tables, which its commit
 * publishes.
 *
 * <p>Start at {@link io.partita.engine.api.draft.DraftRequest}.
 */
@NullMarked
package io.partita.engine.api.draft;

import org.jspecify.annotations.NullMarked;
