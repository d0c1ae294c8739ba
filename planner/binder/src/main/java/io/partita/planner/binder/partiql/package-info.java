/**
 * DynamoDB's PartiQL: its clauses, operators, limits and error texts, for the server and the driver alike. It binds a
 * syntax tree to scalars; the driver plans them, and the server turns them into requests.
 *
 * <p>Start at {@link io.partita.planner.binder.partiql.ParsedStatement}.
 */
@NullMarked
package io.partita.planner.binder.partiql;

import org.jspecify.annotations.NullMarked;
