package io.partita.engine.api.table;

import io.partita.engine.api.error.StoreException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The latest stream of a table.
 *
 * @param view null if the stream is off
 * @param created when it was switched on, in whole milliseconds. The store sets it
 */
public record StreamSettings(@Nullable StreamView view, Instant created) {
    /** Of a table that has never had a stream. */
    public static final StreamSettings NONE = new StreamSettings(null, Instant.EPOCH);

    /** A stream that a caller asks for, or none for null. */
    public static StreamSettings of(@Nullable StreamView view) {
        return new StreamSettings(view, Instant.EPOCH);
    }

    public boolean isOn() {
        return view != null;
    }

    /**
     * Checks that the stream can be switched on with a view, or off with null.
     *
     * @throws StoreException VALIDATION in the words of the service
     */
    public void checkSwitch(String table, @Nullable StreamView wanted) {
        if (isOn() == (wanted != null)) {
            throw StoreException.validation(
                    (isOn() ? "Table already has an enabled stream" : "Table has no stream to disable")
                            + ": TableName: " + table);
        }
    }
}
