/**
 * Backups and point-in-time recovery of a running database: the archiver, the jobs, and what the database remembers of both.
 *
 * <p>Start at {@link io.partita.engine.partitions.backup.BackedUpStore}.
 */
@NullMarked
package io.partita.engine.partitions.backup;

import org.jspecify.annotations.NullMarked;
