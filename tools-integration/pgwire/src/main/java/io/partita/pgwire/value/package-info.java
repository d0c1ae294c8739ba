/**
 * PostgreSQL's types, and their values as text and in binary.
 *
 * <p>Start at {@link io.partita.pgwire.value.WireType}.
 */
@NullMarked
package io.partita.pgwire.value;

import org.jspecify.annotations.NullMarked;
