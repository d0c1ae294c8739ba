package io.partita.planner.queries.batch;

/** The part of an operator that takes the decided rows of an {@link ItemBatch}. The operator itself gets all other rows decoded, in their order. */
public interface BatchSummary {
    /** The vectors have the values of a new batch. */
    void begin();

    /** Returns false if the operator needs the row. */
    boolean takes(int row);

    /** All rows of the batch were offered. */
    default void end() {}
}
