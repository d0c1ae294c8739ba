/**
 * Describes plans and tables: EXPLAIN, advice, the verdict of the scan policy, and SHOW.
 *
 * <p>Start at {@link io.partita.planner.statements.inspect.ShownRows}.
 */
@NullMarked
package io.partita.planner.statements.inspect;

import org.jspecify.annotations.NullMarked;
