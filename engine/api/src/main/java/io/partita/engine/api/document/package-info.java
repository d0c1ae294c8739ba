/**
 * Reads the documents in which Partita stores and sends its own records.
 *
 * <p>Start at {@link io.partita.engine.api.document.StoredMap}.
 */
@NullMarked
package io.partita.engine.api.document;

import org.jspecify.annotations.NullMarked;
