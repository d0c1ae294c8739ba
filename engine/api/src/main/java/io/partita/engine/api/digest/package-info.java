/**
 * Message digests without checked exceptions.
 *
 * <p>Start at {@link io.partita.engine.api.digest.Digests}.
 */
@NullMarked
package io.partita.engine.api.digest;

import org.jspecify.annotations.NullMarked;
