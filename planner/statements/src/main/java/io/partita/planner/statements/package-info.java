/**
 * The entrance of the query layer. It has a statement compiled by the optimizer, and hands the plan to the queries or the
 * writes. {@code service} answers the PartiQL of the server.
 *
 * <p>Start at {@link io.partita.planner.statements.QueryEngine}.
 */
@NullMarked
package io.partita.planner.statements;

import org.jspecify.annotations.NullMarked;
