/**
 * Changes a table and the views that read it as one step.
 *
 * <p>Start at {@link io.partita.planner.execute.view.ViewSuccession}.
 */
@NullMarked
package io.partita.planner.execute.view;

import org.jspecify.annotations.NullMarked;
