/**
 * The servers and nodes that a benchmark starts.
 *
 * <p>Start at {@link io.partita.tck.benchmark.process.RunningPeer}.
 */
@NullMarked
package io.partita.tck.benchmark.process;

import org.jspecify.annotations.NullMarked;
