/**
 * The operations on backups and point-in-time recovery.
 *
 * <p>Start at {@link io.partita.engine.server.backup.BackupOperations}.
 */
@NullMarked
package io.partita.engine.server.backup;

import org.jspecify.annotations.NullMarked;
