/**
 * Changes a table and the views that read it as one step.
 *
 * <p>Start at {@link io.partita.planner.writes.schema.view.ViewSuccession}.
 */
@NullMarked
package io.partita.planner.writes.schema.view;

import org.jspecify.annotations.NullMarked;
