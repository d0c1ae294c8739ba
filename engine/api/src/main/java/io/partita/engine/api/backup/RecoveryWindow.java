package io.partita.engine.api.backup;

import java.time.Instant;

/**
 * The times to which a table can be restored.
 *
 * @param days how long its history is kept
 * @param latest up to which its changes are in the archive
 */
public record RecoveryWindow(int days, Instant earliest, Instant latest) {
    public static final int MOST_DAYS = 35;
}
