/**
 * A part of a store: the tables whose names have one prefix.
 *
 * <p>Start at {@link io.partita.engine.api.scope.PrefixedStore}.
 */
@NullMarked
package io.partita.engine.api.scope;

import org.jspecify.annotations.NullMarked;
