/**
 * Looks for unsampled names in the items that a statement reads, and warns of unknown ones or refuses the statement.
 *
 * <p>Start at {@link io.partita.planner.statements.inspect.namecheck.NameWatchingStore}.
 */
@NullMarked
package io.partita.planner.statements.inspect.namecheck;

import org.jspecify.annotations.NullMarked;
