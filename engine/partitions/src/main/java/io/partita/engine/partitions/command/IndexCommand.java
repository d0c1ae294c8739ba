package io.partita.engine.partitions.command;

import io.partita.engine.partitions.keyspace.HashRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step of index maintenance: from a partition's change records to the entries of global indexes, and other
 * background work. Every step may be repeated: a target recognises by the sequence number what it has taken in
 * already. A step for a partition that is not in the replica set is refused with MOVED.
 */
public sealed interface IndexCommand extends Command {

    /** The change records are still there then, because they are removed by a later command of the same log. */
    @Override
    default boolean isRepeated() {
        return true;
    }

    /**
     * From which partition of a table to which partition of a global index.
     *
     * @param source the partition of the table
     * @param target the partition of the index
     */
    record Route(int source, int target) {}

    /**
     * One entry of an index.
     *
     * @param sequence of the change that it comes from
     * @param entry the encoded entry, or null to remove it
     * @param time the commit time of the change, or 0
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Mutation(long sequence, byte[] storageKey, byte @Nullable [] entry, long time) {

        public Mutation(long sequence, byte[] storageKey, byte @Nullable [] entry) {
            this(sequence, storageKey, entry, 0);
        }

        int weight() {
            return 64 + storageKey.length + (entry == null ? 0 : entry.length);
        }
    }

    /**
     * Takes changes into an index partition, in the order of their sequence numbers. It skips those that it has taken
     * in already, and records its progress in the same batch.
     *
     * @param range the hashes of the index partition, as the sender knows them. If the partition has others, the
     *     command is refused with MOVED: otherwise, after a split, the changes for the other half would count as taken
     *     in and be lost
     */
    record ApplyChanges(Route route, HashRange range, List<Mutation> mutations) implements IndexCommand {
        public ApplyChanges {
            mutations = List.copyOf(mutations);
        }

        @Override
        public int weight() {
            return mutations.stream().mapToInt(Mutation::weight).sum();
        }
    }

    /**
     * Puts entries of items that were there before the index was.
     *
     * @param asOf the items were read when every change up to this sequence number had been made; if the index
     *     partition has taken in a later one already, the entries may be stale and the result is
     *     {@link Result.Outdated}
     */
    record FillEntries(Route route, long asOf, List<Mutation> mutations) implements IndexCommand {
        public FillEntries {
            // No snapshot has an index that is being filled, so its entries need no time.
            mutations = mutations.stream()
                    .map(each ->
                            each.time() == 0 ? each : new Mutation(each.sequence(), each.storageKey(), each.entry()))
                    .toList();
        }

        @Override
        public int weight() {
            return mutations.stream().mapToInt(Mutation::weight).sum();
        }
    }

    /** Keeps up to which item (inclusive) a partition has been read to fill an index. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record RecordFill(int index, int source, byte[] lastKey) implements IndexCommand {}

    /**
     * Records that an index partition has taken in every change of a source up to a sequence number. Entries that were
     * read earlier to fill the index are then outdated. Nothing happens if a later change has been taken in.
     */
    record SkipChanges(Route route, long sequence) implements IndexCommand {}

    /**
     * Allows the changes of a partition to be taken in, because the indexes have all earlier changes of its items,
     * from before the split.
     */
    record BeginChanges(int source) implements IndexCommand {}

    /**
     * Sets right what a partition was said to hold since it was split. Nothing happens if it has been set right already, or the
     * partition has been split again since it was counted.
     *
     * @param sequence of the split, see the partition's row
     */
    record CorrectSizes(int partition, long sequence, List<Correction> corrections) implements IndexCommand {
        public CorrectSizes {
            corrections = List.copyOf(corrections);
        }
    }

    /** How many items and bytes more, or less, a partition holds of a table or index than was recorded when it was counted. */
    record Correction(int keyspace, long items, long bytes) {}

    /** Removes change records after every index has taken them in; their sequence numbers ascend. */
    record TrimChanges(int source, List<Long> sequences) implements IndexCommand {
        public TrimChanges {
            sequences = List.copyOf(sequences);
        }

        @Override
        public int weight() {
            return 256 + 32 * sequences.size();
        }
    }
}
