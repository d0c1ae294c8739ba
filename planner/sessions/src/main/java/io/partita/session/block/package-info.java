/**
 * DO: runs a block of PL/pgSQL through its connection. Each expression and statement is an ordinary statement whose parameters are
 * the variables, and each handler is a savepoint.
 *
 * <p>Start at {@link BlockRun}.
 */
@NullMarked
package io.partita.session.block;

import org.jspecify.annotations.NullMarked;
