/**
 * The queues of locks. The leader of each replica set keeps a share of them in memory, so a change of leader loses them.
 *
 * <p>Start at {@link io.partita.engine.partitions.lock.LockRouter}.
 */
@NullMarked
package io.partita.engine.partitions.lock;

import org.jspecify.annotations.NullMarked;
