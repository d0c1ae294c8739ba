/** Copies and compares one table between two databases.
 *
 * <p>Start at {@link io.partita.shell.pair.TableCopy}.
 */
@NullMarked
package io.partita.shell.pair;

import org.jspecify.annotations.NullMarked;
