/**
 * A database as a script of statements that recreates it.
 *
 * <p>Start at {@link io.partita.planner.statements.dump.DatabaseDump}.
 */
@NullMarked
package io.partita.planner.statements.dump;

import org.jspecify.annotations.NullMarked;
