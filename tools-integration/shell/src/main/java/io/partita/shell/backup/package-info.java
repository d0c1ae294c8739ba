/**
 * Restores a whole database from its archive.
 *
 * <p>Start at {@link io.partita.shell.backup.DatabaseRestore}.
 */
@NullMarked
package io.partita.shell.backup;

import org.jspecify.annotations.NullMarked;
