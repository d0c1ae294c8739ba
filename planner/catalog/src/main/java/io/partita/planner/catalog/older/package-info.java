/**
 * Reads views and dumps in the form in which the releases up to 0.6.0 have written them. They had three editions of SQL, and a
 * mark named the edition of a view. New views still get these marks, so that 0.6.0 can read them.
 *
 * <p>Start at {@link io.partita.planner.catalog.older.ViewMarks}.
 */
@NullMarked
package io.partita.planner.catalog.older;

import org.jspecify.annotations.NullMarked;
