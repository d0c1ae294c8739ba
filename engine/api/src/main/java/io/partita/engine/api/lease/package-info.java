/**
 * The rule by which one process takes work over from another that has fallen silent.
 *
 * <p>Start at {@link io.partita.engine.api.lease.Leases}.
 */
@NullMarked
package io.partita.engine.api.lease;

import org.jspecify.annotations.NullMarked;
