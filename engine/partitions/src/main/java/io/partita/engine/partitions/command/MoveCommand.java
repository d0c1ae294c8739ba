package io.partita.engine.partitions.command;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step of moving a partition to another replica set, which hosts it only when it has all of it. Every step may be
 * repeated. If the partition is not moving to this set as the step says, the step is refused with MOVED.
 */
public sealed interface MoveCommand extends Command {

    /**
     * The partition that is moving.
     *
     * @param partition its id in the old set
     * @param id its id in the new set
     */
    record Arrival(int partition, int id) {}

    /**
     * Begins an attempt to send a partition. From now on the new set refuses entries of earlier attempts. Answers
     * {@link Result.MoveStarted}.
     */
    record BeginMove(Arrival arrival) implements MoveCommand {}

    /**
     * An item or entry as the old set has it.
     *
     * @param value encoded, or null if there is none
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Entry(byte[] storageKey, byte @Nullable [] value) {
        int weight() {
            return 64 + storageKey.length + (value == null ? 0 : value.length);
        }
    }

    /**
     * Takes in items or entries, in place of older versions.
     *
     * @param attempt the latest one; refused with RESOURCE_IN_USE if another has begun since
     * @param cursor the key up to which the partition has been read from its beginning, or null if the entries are
     *     those of dirty keys
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record MoveEntries(Arrival arrival, long attempt, List<Entry> entries, byte @Nullable [] cursor)
            implements MoveCommand {
        public MoveEntries {
            entries = List.copyOf(entries);
        }

        @Override
        public int weight() {
            return 256 + 2 * entries.stream().mapToInt(Entry::weight).sum();
        }
    }

    /**
     * Reports that everything has been sent.
     *
     * @param attempt the latest one
     * @param sequence the highest number that the partition's changes can have in the old set; the indexes have taken
     *     them in
     * @param progress which changes of other partitions an index partition has taken in
     * @param time of the old set, or 0; the new set stamps its writes above it
     */
    record CompleteMove(Arrival arrival, long attempt, long sequence, List<Progress> progress, long time)
            implements MoveCommand {
        public CompleteMove {
            progress = List.copyOf(progress);
        }

        @Override
        public int weight() {
            return 256 + 64 * progress.size();
        }
    }

    /**
     * What an index partition has taken in of the changes of another partition.
     *
     * @param source the partition of the table
     * @param sequence of the last change
     */
    record Progress(int source, long sequence) {}

    /**
     * A dirty key: it was written while its partition was being sent.
     *
     * @param sequence of the last write
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record DirtyKey(byte[] storageKey, long sequence) {}

    /** Removes dirty keys in the old set after they have been sent, except those that were written again. */
    record ClearDirtyKeys(int partition, List<DirtyKey> dirtyKeys) implements MoveCommand {
        public ClearDirtyKeys {
            dirtyKeys = List.copyOf(dirtyKeys);
        }

        @Override
        public int weight() {
            return 256
                    + dirtyKeys.stream()
                            .mapToInt(dirtyKey -> 64 + dirtyKey.storageKey().length)
                            .sum();
        }
    }
}
