/**
 * A database as a script of statements that recreates it.
 *
 * <p>Start at {@link io.partita.planner.dump.DatabaseDump}.
 */
@NullMarked
package io.partita.planner.dump;

import org.jspecify.annotations.NullMarked;
