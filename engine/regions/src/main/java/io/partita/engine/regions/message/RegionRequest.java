package io.partita.engine.regions.message;

import io.partita.engine.partitions.routing.ItemState;
import io.partita.engine.regions.definition.SharedDefinition;
import java.util.List;

/**
 * What one region asks of another about a table.
 *
 * @param id of the global table; empty for a {@link Probe}
 */
public record RegionRequest(String from, String to, String id, Question question) {

    /** The content of a request. */
    public sealed interface Question {}

    /** Fails unless the region can take a new replica that has these members. */
    public record Probe(List<String> members) implements Question {}

    /**
     * Merges the definitions of both regions.
     *
     * @param shared empty if the sender believes that both have the same
     * @param joining a region that the receiver is to give a number and add, or empty
     */
    public record Sync(SharedDefinition shared, long digest, String joining) implements Question {}

    /**
     * Takes in items and tombstones. The number of its answer is how many have lost.
     *
     * @param incarnation as the receiver has named it
     */
    public record Merge(long incarnation, List<ItemState> states) implements Question {}

    /** Asks up to which time all regions have the changes of the receiver. */
    public record Spread() implements Question {}

    /**
     * The answer to any question.
     *
     * @param number for a {@link Sync} the incarnation, which differs between two tables that a region has had for the global
     *     one; 0 while it takes no items
     * @param shared empty if both regions have the same
     * @param problem why the receiver does not follow the definition, or empty
     */
    public record Reply(long number, SharedDefinition shared, long digest, String problem) {
        public static Reply of(long number) {
            return new Reply(number, SharedDefinition.EMPTY, 0, "");
        }
    }
}
