/**
 * What a member keeps in its directory: its store, its log, its votes and its snapshots.
 *
 * <p>Start at {@link io.partita.engine.consensus.disk.GroupDirectory}.
 */
@NullMarked
package io.partita.engine.consensus.disk;

import org.jspecify.annotations.NullMarked;
