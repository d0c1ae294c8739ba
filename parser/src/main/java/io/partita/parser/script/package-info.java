/**
 * Finds statements, words and comments in SQL with the lexer, without parsing it.
 *
 * <p>Start at {@link io.partita.parser.script.ScriptReader}.
 */
@NullMarked
package io.partita.parser.script;

import org.jspecify.annotations.NullMarked;
