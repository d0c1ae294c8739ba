/**
 * The streams of an endpoint.
 *
 * <p>Start at {@link io.partita.engine.remote.stream.RemoteStreams}.
 */
@NullMarked
package io.partita.engine.remote.stream;

import org.jspecify.annotations.NullMarked;
