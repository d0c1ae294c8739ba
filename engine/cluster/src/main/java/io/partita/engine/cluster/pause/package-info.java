/**
 * Holds back writes at the leader of a replica set while snapshots are opened.
 *
 * <p>Start at {@link io.partita.engine.cluster.pause.PausingGroup}.
 */
@NullMarked
package io.partita.engine.cluster.pause;

import org.jspecify.annotations.NullMarked;
