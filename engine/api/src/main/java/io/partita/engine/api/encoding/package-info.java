/**
 * Items as bytes: encoding, and an item that is read from its bytes attribute by attribute;
 * and the writer, reader and values of which other encodings are made.
 *
 * <p>Start at {@link io.partita.engine.api.encoding.ItemEncoding}.
 */
@NullMarked
package io.partita.engine.api.encoding;

import org.jspecify.annotations.NullMarked;
