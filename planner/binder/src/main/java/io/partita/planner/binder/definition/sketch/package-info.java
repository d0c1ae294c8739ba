/**
 * A table while its definition is being bound, with the names that it takes.
 *
 * <p>Start at {@link io.partita.planner.binder.definition.sketch.TableSketch}.
 */
@NullMarked
package io.partita.planner.binder.definition.sketch;

import org.jspecify.annotations.NullMarked;
