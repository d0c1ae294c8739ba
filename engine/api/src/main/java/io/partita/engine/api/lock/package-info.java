/**
 * Locks that wait in the memory of Partita's engine. They order the transactions that ask for them, and hold up no read or write.
 *
 * <p>Start at {@link io.partita.engine.api.lock.LockRequest}.
 */
@NullMarked
package io.partita.engine.api.lock;

import org.jspecify.annotations.NullMarked;
