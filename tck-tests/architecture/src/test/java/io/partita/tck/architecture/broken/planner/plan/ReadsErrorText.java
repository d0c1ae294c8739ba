package io.partita.tck.architecture.broken.planner.plan;

import io.partita.engine.api.error.StoreException;

/** Decides by the words of a store. */
public final class ReadsErrorText {
    public boolean isTooLarge(StoreException failure) {
        return String.valueOf(failure.getMessage()).contains("exceeded");
    }
}
