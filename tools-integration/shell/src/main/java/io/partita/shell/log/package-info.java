/**
 * Decides which messages of libraries reach the log of the process.
 *
 * <p>Start at {@link io.partita.shell.log.LibraryLogs}.
 */
@NullMarked
package io.partita.shell.log;

import org.jspecify.annotations.NullMarked;
