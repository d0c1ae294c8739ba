/**
 * Work of a query that runs where the items are, such as partial aggregates. The engine knows it only as a function
 * and as bytes; the query layer gives it its meaning, and is found with {@link java.util.ServiceLoader}.
 *
 * <p>Start at {@link io.partita.engine.api.reduction.Reducer}.
 */
@NullMarked
package io.partita.engine.api.reduction;

import org.jspecify.annotations.NullMarked;
