package io.partita.engine.api.backup;

import io.partita.engine.api.item.Item;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a server needs of the engine in its process for exports, imports and metrics. Safe for any number of threads. */
public interface Archive {
    /** Lets this process run the jobs of a kind. */
    void serve(Job.Kind kind, JobWork work);

    /**
     * Stores a job and starts it. It takes the place of an ended job with the same id.
     *
     * @param bytes about how many it will read. A small job is done within the call
     * @return the job as it is afterwards
     * @throws StoreException RESOURCE_IN_USE if such a job runs, or its target exists; LIMIT_EXCEEDED if too many run
     */
    Job start(Job job, long bytes);

    @Nullable
    Job job(Job.Kind kind, String id);

    /** The jobs of a kind in the order of their ids. An ended job is kept for 90 days. */
    List<Job> jobs(Job.Kind kind);

    /**
     * A time in the history of a table.
     *
     * @param history names it, also if the table is renamed or dropped later
     * @param bytes about how many have to be read for that time
     */
    record Moment(String history, Instant time, long bytes) {}

    /**
     * Makes sure that the archive has a table as it was at a time.
     *
     * @param time null for the latest
     * @throws StoreException RESOURCE_NOT_FOUND, RECOVERY_OFF, OUTSIDE_WINDOW
     */
    Moment moment(String table, @Nullable Instant time);

    /** An item at two times. The time is that of its last write. */
    record Difference(
            Item keys, @Nullable Item before, @Nullable Item after, Instant time) {}

    /** The part of a job's request that names the history which it reads. That history is kept while the job runs. */
    String HISTORY = "history";

    /** Reads the items that a table had at a time. */
    void read(String history, Instant time, Consumer<Item> reader);

    /** Reads the items that differ between two times. */
    void compare(String history, Instant from, Instant to, Consumer<Difference> reader);

    /**
     * How the archiving goes. All is 0 in the nodes of a cluster that do not archive.
     *
     * @param backlogBytes about how many bytes of changes waited for the last round
     * @param failingFor for how long the rounds have been failing; zero while they succeed
     * @param gaps how often this process has given up changes, because the backlog had passed its limit
     */
    record Figures(long backlogBytes, Duration failingFor, long gaps) {}

    Figures figures();
}
