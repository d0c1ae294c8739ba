/**
 * Counts the work of typical statements below the engine, so that a slower path shows without a clock.
 *
 * <p>Start at {@link io.partita.tck.sql.work.StatementWorkTest}.
 */
@NullMarked
package io.partita.tck.sql.work;

import org.jspecify.annotations.NullMarked;
