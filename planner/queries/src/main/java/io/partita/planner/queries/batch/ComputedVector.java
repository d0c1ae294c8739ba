package io.partita.planner.queries.batch;

/** A vector that is computed of others. */
abstract class ComputedVector extends NumberVector {
    /** Computes the first rows. A row gets {@link #OTHER} if it has no exact result, because its evaluation may warn, fail or round. */
    abstract void evaluate(int size);
}
