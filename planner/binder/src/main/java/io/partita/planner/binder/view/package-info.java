/**
 * Finds the table or view that a name means, and expands the definition of a view.
 *
 * <p>Start at {@link io.partita.planner.binder.view.ViewBinder}.
 */
@NullMarked
package io.partita.planner.binder.view;

import org.jspecify.annotations.NullMarked;
