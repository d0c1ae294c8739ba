package io.partita.engine.partitions.command;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.partitions.keyspace.Origin;
import org.jspecify.annotations.Nullable;

/** A write to one item. Its condition is tested when it is applied, which makes it linearizable without locks. */
public sealed interface ItemCommand extends Command {

    /** Its key in the table's keyspace, which says too whose it is. */
    byte[] storageKey();

    /** Must hold for the item as it is, or null for none. */
    @Nullable
    Condition condition();

    /** Whether the error of a failed condition carries the item as it is. */
    boolean returnItemOnFailure();

    /** The version that the schema of the table must have, or 0 for any. */
    long schemaVersion();

    /** Creates or replaces the item, which is valid for its table. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record PutItem(
            byte[] storageKey,
            Item item,
            @Nullable Condition condition,
            boolean returnItemOnFailure,
            long schemaVersion)
            implements ItemCommand {

        public PutItem(byte[] storageKey, Item item, @Nullable Condition condition, boolean returnItemOnFailure) {
            this(storageKey, item, condition, returnItemOnFailure, 0);
        }

        @Override
        public int weight() {
            return 256 + 2 * item.sizeBytes();
        }
    }

    /**
     * Changes the item, creating it if it is absent.
     *
     * @param fillsHiddenKeys whether streams and global indexes may pass it over
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record UpdateItem(
            byte[] storageKey,
            PrimaryKey key,
            Update update,
            @Nullable Condition condition,
            boolean returnItemOnFailure,
            long schemaVersion,
            boolean fillsHiddenKeys)
            implements ItemCommand {
        public UpdateItem(
                byte[] storageKey,
                PrimaryKey key,
                Update update,
                @Nullable Condition condition,
                boolean returnItemOnFailure,
                long schemaVersion) {
            this(storageKey, key, update, condition, returnItemOnFailure, schemaVersion, false);
        }

        public UpdateItem(
                byte[] storageKey,
                PrimaryKey key,
                Update update,
                @Nullable Condition condition,
                boolean returnItemOnFailure) {
            this(storageKey, key, update, condition, returnItemOnFailure, 0);
        }

        @Override
        public int weight() {
            return 4096;
        }
    }

    /**
     * Removes the item if it is there.
     *
     * @param isExpiry whether a stream shows it as expiry
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record DeleteItem(
            byte[] storageKey,
            @Nullable Condition condition,
            boolean returnItemOnFailure,
            long schemaVersion,
            boolean isExpiry)
            implements ItemCommand {
        public DeleteItem(
                byte[] storageKey, @Nullable Condition condition, boolean returnItemOnFailure, long schemaVersion) {
            this(storageKey, condition, returnItemOnFailure, schemaVersion, false);
        }

        public DeleteItem(byte[] storageKey, @Nullable Condition condition, boolean returnItemOnFailure) {
            this(storageKey, condition, returnItemOnFailure, 0);
        }
    }

    /** Changes nothing: only its condition matters. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record CheckItem(byte[] storageKey, @Nullable Condition condition, boolean returnItemOnFailure, long schemaVersion)
            implements ItemCommand {

        public CheckItem(byte[] storageKey, @Nullable Condition condition, boolean returnItemOnFailure) {
            this(storageKey, condition, returnItemOnFailure, 0);
        }
    }

    /**
     * Takes in what another region has made of the item, unless a later change is here. Then it answers {@link Result.Outdated}.
     * It is never part of a transaction.
     *
     * @param item null if it was deleted
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record MergeItem(byte[] storageKey, @Nullable Item item, Origin origin) implements ItemCommand {
        @Override
        public @Nullable Condition condition() {
            return null;
        }

        @Override
        public boolean returnItemOnFailure() {
            return false;
        }

        @Override
        public long schemaVersion() {
            return 0;
        }

        @Override
        public int weight() {
            return 256 + (item == null ? 0 : 2 * item.sizeBytes());
        }
    }
}
