/**
 * Cuts a text into tokens, and tells its words apart.
 *
 * <p>Start at {@link io.partita.parser.internal.token.TokenList}.
 */
@NullMarked
package io.partita.parser.internal.token;

import org.jspecify.annotations.NullMarked;
