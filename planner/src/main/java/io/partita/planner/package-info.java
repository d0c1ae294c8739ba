/**
 * The façade of the query layer. A statement passes {@code bind}, {@code optimize} and {@code execute}, which share
 * {@code model}. Above them, {@code compile} caches plans, and {@code service} answers the PartiQL of the server.
 *
 * <p>Start at {@link io.partita.planner.QueryEngine}.
 */
@NullMarked
package io.partita.planner;

import org.jspecify.annotations.NullMarked;
