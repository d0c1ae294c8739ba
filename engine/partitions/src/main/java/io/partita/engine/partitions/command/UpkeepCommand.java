package io.partita.engine.partitions.command;

import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.partitions.keyspace.ShardKeys;
import java.util.List;

/** Removes or converts what has become too old. The leader proposes it again if it is lost. */
public sealed interface UpkeepCommand extends Command {
    @Override
    default boolean isRepeated() {
        return true;
    }

    /** Deletes those of some items that have expired at a time. An item that has changed since the leader read it is judged as it is now. */
    record ExpireItems(List<byte[]> storageKeys, long nowMillis) implements UpkeepCommand {
        public ExpireItems {
            storageKeys = List.copyOf(storageKeys);
        }

        @Override
        public int weight() {
            return 4096 * storageKeys.size();
        }

        @Override
        public int numbers() {
            return Math.max(1, storageKeys.size());
        }

        /** A stream may show the deletion, so a crash must not undo it. */
        @Override
        public boolean isRepeated() {
            return false;
        }
    }

    /**
     * Stores items in the generation of their table, and notes how far their partition has come.
     *
     * @param next the storage key at which the sweep goes on
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record ConvertItems(int partition, int generation, List<byte[]> storageKeys, byte[] next) implements UpkeepCommand {
        public ConvertItems {
            if (partition < 0 || generation < 0) {
                throw new IllegalArgumentException("partitions and generations are not negative");
            }
            storageKeys = List.copyOf(storageKeys);
        }

        @Override
        public int weight() {
            return 4096 * numbers();
        }

        @Override
        public int numbers() {
            return Math.max(1, storageKeys.size());
        }

        /** A stream may show the conversion, so a crash must not undo it. */
        @Override
        public boolean isRepeated() {
            return false;
        }
    }

    /** Removes the records of a shard up to a position, which is that of a record. */
    record TrimShard(ShardKeys shard, long position) implements UpkeepCommand {}

    /** Removes all that is left of a shard which the catalog no longer has. */
    record RemoveShard(ShardKeys shard) implements UpkeepCommand {}

    /** Removes the changes of a journal up to a time. */
    record TrimJournal(Journal journal, long time) implements UpkeepCommand {}

    /** Removes those of some tombstones of a global table that are not later than a time. */
    record ForgetTombstones(List<byte[]> storageKeys, long time) implements UpkeepCommand {
        public ForgetTombstones {
            storageKeys = List.copyOf(storageKeys);
        }

        @Override
        public int weight() {
            return 256 + storageKeys.stream().mapToInt(key -> 64 + key.length).sum();
        }
    }

    /**
     * Moves the next run of entries from the layers of a table into the table, and answers {@link Result.Folded}. Refused with MOVED if the
     * replica set lacks that version of the table.
     *
     * @param isRepeated false if a stream may show the rows, so that a crash must not undo the step
     */
    record FoldLayers(int table, long version, boolean isRepeated) implements UpkeepCommand {
        @Override
        public boolean standsAlone() {
            return true;
        }
    }
}
