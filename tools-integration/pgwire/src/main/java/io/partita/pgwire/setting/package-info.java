/**
 * What a client can set, and the operator's bounds on what its statements cost.
 *
 * <p>Start at {@link io.partita.pgwire.setting.ClientSettings}.
 */
@NullMarked
package io.partita.pgwire.setting;

import org.jspecify.annotations.NullMarked;
