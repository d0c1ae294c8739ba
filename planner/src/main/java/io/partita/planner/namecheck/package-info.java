/**
 * Looks for unsampled names in the items that a statement reads, and warns of unknown ones or refuses the statement.
 * Start at {@link io.partita.planner.namecheck.NameCheck}.
 */
package io.partita.planner.namecheck;
