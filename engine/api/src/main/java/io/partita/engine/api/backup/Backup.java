package io.partita.engine.api.backup;

import io.partita.engine.api.error.StoreException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a table at one moment.
 *
 * @param name need not be unique
 * @param expires null unless the store has made it itself, when a table with point-in-time recovery was dropped
 * @param source null in the answers of an endpoint
 */
public record Backup(
        BackupId id,
        String name,
        State state,
        Instant created,
        @Nullable Instant expires,
        long bytes,
        @Nullable SourceTable source) {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_.-]{1,255}");

    /** The life of a backup. */
    public enum State {
        CREATING,
        AVAILABLE,
        DELETED
    }

    /**
     * Checks the name of a new backup.
     *
     * @throws StoreException VALIDATION
     */
    public static void checkName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw StoreException.validation(
                    "The name of a backup has up to 255 letters, digits, '_', '-' and '.', and no other characters");
        }
    }

    /** The name of a backup that was given none. */
    public static String nameAt(Instant time) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd-HHmmss", Locale.ROOT)
                .withZone(ZoneOffset.UTC)
                .format(time);
    }

    public Backup with(State newState) {
        return new Backup(id, name, newState, created, expires, bytes, source);
    }

    /** USER or SYSTEM, as the protocol has it. */
    public String type() {
        return expires == null ? "USER" : "SYSTEM";
    }
}
