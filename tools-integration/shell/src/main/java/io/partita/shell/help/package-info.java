/**
 * The syntax of statements, from the pages of the manual that the build copies into the jar.
 *
 * <p>Start at {@link io.partita.shell.help.SyntaxHelp}.
 */
@NullMarked
package io.partita.shell.help;

import org.jspecify.annotations.NullMarked;
