package io.partita.planner.writes.request;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Update;
import java.util.List;

/**
 * What an update asks of the store.
 *
 * @param conditions what must be true of the item for the update to be what the statement says
 */
record Change(Update update, List<Condition> conditions) {
    /** That of a delete. */
    static final Change NONE = new Change(new Update(List.of()), List.of());

    Change {
        conditions = List.copyOf(conditions);
    }
}
