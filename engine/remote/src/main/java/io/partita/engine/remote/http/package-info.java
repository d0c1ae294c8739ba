/**
 * HTTP/1.1 on the calling thread, with one write and mostly one read for a request. It knows nothing of the protocol.
 *
 * <p>Start at {@link io.partita.engine.remote.http.HttpPool}.
 */
@NullMarked
package io.partita.engine.remote.http;

import org.jspecify.annotations.NullMarked;
