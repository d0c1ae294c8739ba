/**
 * Caches that form a group. Raft elects a primary, which does the writes; the replicas follow its invalidations.
 *
 * <p>Start at {@link io.partita.engine.accelerator.group.CacheGroup}.
 */
@NullMarked
package io.partita.engine.accelerator.group;

import org.jspecify.annotations.NullMarked;
