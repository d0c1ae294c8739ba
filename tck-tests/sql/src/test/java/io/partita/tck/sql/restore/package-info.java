/**
 * What a restore makes of foreign keys, sequences, indexes and unfinished changes.
 *
 * <p>Start at {@link io.partita.tck.sql.restore.RestoresTest}.
 */
@NullMarked
package io.partita.tck.sql.restore;

import org.jspecify.annotations.NullMarked;
