/**
 * Questions about an expression that its syntax tree alone answers, such as its label.
 *
 * <p>Start at {@link io.partita.planner.binder.syntax.ColumnLabels}.
 */
@NullMarked
package io.partita.planner.binder.syntax;

import org.jspecify.annotations.NullMarked;
