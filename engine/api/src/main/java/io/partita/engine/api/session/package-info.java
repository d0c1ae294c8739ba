/**
 * What joins SQL sessions to the server and the client of the protocol, which know no SQL.
 *
 * <p>Start at {@link io.partita.engine.api.session.SessionFrame}.
 */
@NullMarked
package io.partita.engine.api.session;

import org.jspecify.annotations.NullMarked;
