/**
 * Resolves the names of undeclared attributes by the sample that metadata shows, and collects the names that the sample
 * lacks. Only the items that a statement reads can tell whether such a name is a mistake. Start at {@link
 * io.partita.planner.names.StatementNames}.
 */
package io.partita.planner.names;
