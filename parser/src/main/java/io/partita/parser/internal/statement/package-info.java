/**
 * Builds the syntax tree of a statement from its parse tree.
 *
 * <p>Start at {@link io.partita.parser.internal.statement.StatementReader}.
 */
@NullMarked
package io.partita.parser.internal.statement;

import org.jspecify.annotations.NullMarked;
