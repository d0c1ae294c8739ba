/**
 * Changes a table and the views that read it as one step.
 *
 * <p>Start at {@link io.partita.planner.execute.schema.view.ViewSuccession}.
 */
@NullMarked
package io.partita.planner.execute.schema.view;

import org.jspecify.annotations.NullMarked;
