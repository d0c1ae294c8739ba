package io.partita.engine.api.backup;

import io.partita.engine.api.item.Item;

/** Does the jobs of one kind. After a failure that may pass, or the end of its process, a job is run again from its start. */
@FunctionalInterface
public interface JobWork {
    /** One attempt at a job. Its methods throw when the attempt has to stop. */
    interface Run {
        Job job();

        /** Adds to a count of the job. */
        void count(String name, long more);

        /** Puts a valid item into the job's target. */
        void put(Item item);
    }

    /** Does the job, or fails with a {@link StoreException}. */
    void run(Run run);

    /** Does what the caller has to find when the job is accepted. */
    default void prepare(Job job) {}

    /** Removes what a failed job has left. */
    default void abandon(Job job) {}
}
