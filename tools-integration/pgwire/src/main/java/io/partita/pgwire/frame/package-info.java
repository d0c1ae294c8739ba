/**
 * The messages of PostgreSQL's protocol as bytes on a socket, and the errors of the protocol itself.
 *
 * <p>Start at {@link io.partita.pgwire.frame.ClientSocket}.
 */
@NullMarked
package io.partita.pgwire.frame;

import org.jspecify.annotations.NullMarked;
