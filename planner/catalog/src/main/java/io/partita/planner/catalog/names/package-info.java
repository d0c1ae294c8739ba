/**
 * Resolves the names of undeclared attributes by the sample that metadata shows, and collects the names that the
 * sample lacks. Only the items that a statement reads can tell whether such a name is a mistake.
 *
 * <p>Start at {@link io.partita.planner.catalog.names.StatementNames}.
 */
@NullMarked
package io.partita.planner.catalog.names;

import org.jspecify.annotations.NullMarked;
