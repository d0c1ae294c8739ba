package io.partita.planner.queries.access;

import io.partita.engine.api.ItemStore;

/** A store that takes back what a statement has written if it fails, so that nothing is left to report. */
public interface UndoingStore extends ItemStore {

    /** False once the statement has outgrown what the store can take back. */
    default boolean undoesFailures() {
        return true;
    }
}
