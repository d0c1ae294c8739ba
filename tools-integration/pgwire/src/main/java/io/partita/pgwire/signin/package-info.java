/**
 * From a client's first byte to its connection: TLS, passwords, and a place among the sessions.
 *
 * <p>Start at {@link io.partita.pgwire.signin.Entrance}.
 */
@NullMarked
package io.partita.pgwire.signin;

import org.jspecify.annotations.NullMarked;
