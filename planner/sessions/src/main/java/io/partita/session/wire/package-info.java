/**
 * The messages between a driver and its session in a server, and their bytes.
 *
 * <p>Start at {@link io.partita.session.wire.Messages}.
 */
@NullMarked
package io.partita.session.wire;

import org.jspecify.annotations.NullMarked;
