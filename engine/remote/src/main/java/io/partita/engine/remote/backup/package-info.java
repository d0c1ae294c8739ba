/**
 * The backups of an endpoint.
 *
 * <p>Start at {@link io.partita.engine.remote.backup.RemoteBackups}.
 */
@NullMarked
package io.partita.engine.remote.backup;

import org.jspecify.annotations.NullMarked;
