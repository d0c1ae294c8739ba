package io.partita.shell.trigger;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * How a trigger behaves.
 *
 * @param name under which its checkpoints are kept
 * @param beginsNow whether its first run passes over the changes that the stream has already
 * @param once whether it ends when no shard has more changes
 * @param parallel how many batches are under way at most, of different shards
 * @param region that the records name
 */
public record TriggerOptions(
        String name,
        String table,
        boolean beginsNow,
        boolean once,
        int parallel,
        String region,
        Batches batches,
        Failures failures) {
    /**
     * What a batch holds.
     *
     * @param window how long the first change of a batch waits for others
     * @param filters of which one has to match, unless there is none
     */
    public record Batches(int size, Duration window, List<EventPattern> filters) {
        public Batches {
            filters = List.copyOf(filters);
        }
    }

    /**
     * What happens to a batch that fails.
     *
     * @param retries how often it is delivered again; negative for as long as its changes are young enough
     * @param maxAge of a change that is still delivered
     * @param halves whether it is halved, until the change that fails is alone
     * @param file gets what has failed for good
     */
    public record Failures(int retries, Duration maxAge, boolean halves, Path file) {}
}
