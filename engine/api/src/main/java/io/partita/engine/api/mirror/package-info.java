/**
 * The state of mirrors: read-only copies of the tables of another endpoint, which their streams keep current.
 *
 * <p>Start at {@link io.partita.engine.api.mirror.MirrorState}.
 */
@NullMarked
package io.partita.engine.api.mirror;

import org.jspecify.annotations.NullMarked;
