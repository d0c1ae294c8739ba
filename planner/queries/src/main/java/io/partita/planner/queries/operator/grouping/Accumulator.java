package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.row.Row;

/** What an aggregate function has seen of the values of one group. For one thread at a time. */
public interface Accumulator {

    /**
     * Sees a value.
     *
     * @param value NULL only for a function to which it counts, and then for MISSING, too
     * @param row that the value is of
     */
    void add(AttributeValue value, Row row);

    /** The result; NULL if there is none. */
    AttributeValue result();

    /** One whose state is a value, so that parts of a group can be aggregated apart, also in other processes. */
    interface Mergeable extends Accumulator {
        /** What it has seen, exactly. */
        AttributeValue state();

        /** Sees what the state of another accumulator of the same call stands for. */
        void merge(AttributeValue state);
    }

    /** One that can forget a value again, so that a frame may slide over rows. */
    interface Reversible extends Accumulator {

        /** Takes back a value that was added. */
        void remove(AttributeValue value);
    }
}
