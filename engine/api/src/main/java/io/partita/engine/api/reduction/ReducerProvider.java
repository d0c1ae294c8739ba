package io.partita.engine.api.reduction;

import org.jspecify.annotations.Nullable;

/** Reads reducers; found with {@link java.util.ServiceLoader}. */
public interface ReducerProvider {
    /** The reducer of bytes that may be hostile, or null if they are none that this release knows. */
    @Nullable
    Reducer decode(byte[] encoded);
}
