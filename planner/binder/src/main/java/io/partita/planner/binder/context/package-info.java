/**
 * The state of one statement while it is bound: its text, parameters, literals and open views.
 *
 * <p>Start at {@link io.partita.planner.binder.context.Binding}.
 */
@NullMarked
package io.partita.planner.binder.context;

import org.jspecify.annotations.NullMarked;
