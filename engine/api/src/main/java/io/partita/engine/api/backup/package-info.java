/**
 * Backups, point-in-time recovery, and the long jobs that copy whole tables.
 *
 * <p>Start at {@link io.partita.engine.api.backup.Backups}.
 */
@NullMarked
package io.partita.engine.api.backup;

import org.jspecify.annotations.NullMarked;
