/**
 * Neighbouring items as columns, and the cache that keeps them for reports.
 *
 * <p>Start at {@link io.partita.engine.storage.chunk.ChunkCache}.
 */
@NullMarked
package io.partita.engine.storage.chunk;

import org.jspecify.annotations.NullMarked;
