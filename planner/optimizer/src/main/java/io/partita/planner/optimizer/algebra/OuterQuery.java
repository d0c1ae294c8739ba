package io.partita.planner.optimizer.algebra;

import org.jspecify.annotations.Nullable;

/**
 * The SELECT around a query.
 *
 * @param values what the query reads of it and of what is around that, if it is executed for each of its rows; null if it
 *     becomes a join
 */
record OuterQuery(BlockTree block, @Nullable OuterValues values) {}
