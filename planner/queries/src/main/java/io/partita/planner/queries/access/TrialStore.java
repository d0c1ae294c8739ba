package io.partita.planner.queries.access;

import io.partita.engine.api.item.Item;
import io.partita.planner.values.error.QueryException;

/** A store that works out what writes would do, and changes nothing. */
public interface TrialStore extends UndoingStore {
    /** Takes note of a row that cannot be written, and returns whether the statement goes on with the others. */
    boolean skips(Item row, QueryException failure);
}
