package io.partita.engine.partitions.load.job;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledExecutorService;

/** What backups need of the process in which they run. Safe for any number of threads. */
public interface BackupHost {
    /** The time that the commits of this process get. */
    Instant now();

    long nanoTime();

    long random();

    /** An executor of one thread. The caller shuts it down. */
    ScheduledExecutorService newExecutor(String name);

    void pause(Duration time);

    /** Whether this is the process that archives now, and takes over the jobs of others. */
    boolean leads();

    /** Whether no other process has the database open. */
    boolean isAlone();

    /** Whether all processes of the database have a feature level. */
    default boolean hasLevel(int level) {
        return true;
    }

    /** Whether the device of a store in one process has no room for new rows. */
    default boolean isFull() {
        return false;
    }

    /** Reports a failure of work that will be tried again. */
    void report(String name, RuntimeException failure);
}
