/**
 * Reads the dumps of the releases 0.4.0 to 0.6.0.
 *
 * <p>Start at {@link io.partita.jdbc.older.OlderDump}.
 */
@NullMarked
package io.partita.jdbc.older;

import org.jspecify.annotations.NullMarked;
