/**
 * The forms in which an application stores times and JSON, and how a new value takes them.
 *
 * <p>Start at {@link io.partita.planner.values.form.ExampleForm}.
 */
@NullMarked
package io.partita.planner.values.form;

import org.jspecify.annotations.NullMarked;
