/** Copies and compares one table between two databases.
 *
 * <p>Start at {@link io.partita.jdbc.pair.TableCopy}.
 */
@NullMarked
package io.partita.jdbc.pair;

import org.jspecify.annotations.NullMarked;
