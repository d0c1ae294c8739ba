/**
 * The driver's side of a session in a server: requests, cancellation, and the move to another node.
 *
 * <p>Start at {@link io.partita.session.client.RemoteSession}.
 */
@NullMarked
package io.partita.session.client;

import org.jspecify.annotations.NullMarked;
