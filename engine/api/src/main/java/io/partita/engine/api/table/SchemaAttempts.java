package io.partita.engine.api.table;

import io.partita.engine.api.error.StoreException;
import java.util.function.Supplier;

/** Repeats a compare-and-set of a schema. A lost attempt means that another change has succeeded, so none pauses. */
public final class SchemaAttempts {

    private static final int MAX_ATTEMPTS = 100;

    private SchemaAttempts() {}

    /**
     * Makes attempts until one does not fail with {@link StoreException#isSchemaChanged}, or too many have.
     *
     * @param attempt reads the table, and changes it on condition that it is still so
     */
    public static <T> T repeat(Supplier<T> attempt) {
        for (int attempts = 1; ; attempts++) {
            try {
                return attempt.get();
            } catch (StoreException failure) {
                if (!failure.isSchemaChanged() || attempts == MAX_ATTEMPTS) {
                    throw failure;
                }
            }
        }
    }
}
