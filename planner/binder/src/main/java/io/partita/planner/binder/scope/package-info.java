/**
 * What the names in an expression can mean.
 *
 * <p>Start at {@link io.partita.planner.binder.scope.Scope}.
 */
@NullMarked
package io.partita.planner.binder.scope;

import org.jspecify.annotations.NullMarked;
