/**
 * Sends the requests of a statement, many at a time, and counts what they have written.
 *
 * <p>Start at {@link io.partita.planner.writes.send.WriteSender}.
 */
@NullMarked
package io.partita.planner.writes.send;

import org.jspecify.annotations.NullMarked;
