package io.partita.engine.api.lock;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A lock in one mode. An owner may hold several modes of the same row or table.
 *
 * @param key of a row, which need not exist; null for the table itself
 * @param item the id that a <em>kept</em> lock of a row would have in the table of locks, and null for other locks. A kept lock outlasts a
 *     change of leader, and excludes the clients that lock with items
 */
public record Lock(
        String table,
        @Nullable PrimaryKey key,
        LockMode mode,
        @Nullable String item) {
    /** No table has this name. Its keys stand for the names of a database. */
    public static final String NAMES = "partita_names";

    private static final String PARTITION = "p";
    private static final String SORT = "s";

    /** Precedes the mode of a kept lock.  */
    private static final String KEPT = "KEPT";

    public Lock(String table, @Nullable PrimaryKey key, LockMode mode) {
        this(table, key, mode, null);
    }

    /** The kept lock of a name that a definition makes, drops or uses. */
    public static Lock ofName(String name, LockMode mode) {
        return new Lock(NAMES, PrimaryKey.of(AttributeValue.of(name)), mode, NAMES + "/" + name);
    }

    /** Whether this is the lock of a name, under any prefix. */
    public boolean isOfName() {
        return key != null && table.endsWith(NAMES);
    }

    /** The kept lock that a draft has as long as it lives. Its key has two parts, so it meets no name. */
    public static Lock ofDraft(String id, LockMode mode) {
        return new Lock(NAMES, new PrimaryKey(AttributeValue.of(id), AttributeValue.of(id)), mode, NAMES + "/" + id);
    }

    public boolean isOfDraft() {
        return isOfName() && key.sort() != null;
    }

    public boolean isKept() {
        return item != null;
    }

    /** Compares with another owner's lock of the same row. Two kept locks conflict as their items would. */
    public boolean conflictsWith(Lock other) {
        return (isKept() && other.isKept()) ? !(mode.isWeak() && other.mode.isWeak()) : mode.conflictsWith(other.mode);
    }

    /** The same lock under another name of its table. */
    public Lock on(String otherTable) {
        return new Lock(otherTable, key, mode, item);
    }

    public byte[] encode() {
        ByteWriter writer = new ByteWriter(64);
        write(writer);
        return writer.toByteArray();
    }

    public static Lock decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "A lock");
        Lock lock = read(reader);
        reader.checkEnd();
        return lock;
    }

    void write(ByteWriter writer) {
        writer.writeString(table);
        if (item != null) {
            writer.writeString(KEPT);
            writer.writeString(item);
        }
        writer.writeString(mode.name());
        writer.writeBytes(ItemEncoding.encode(
                key == null
                        ? Item.EMPTY
                        : Item.of(
                                key.sort() == null
                                        ? Map.of(PARTITION, key.partition())
                                        : Map.of(PARTITION, key.partition(), SORT, key.sort()))));
    }

    static Lock read(ByteReader reader) {
        String table = reader.readString();
        String word = reader.readString();
        String item = word.equals(KEPT) ? reader.readString() : null;
        LockMode mode = LockRequest.constant(LockMode.class, item == null ? word : reader.readString(), reader);
        Item key = ItemEncoding.decode(reader.readBytes());
        AttributeValue partition = key.get(PARTITION);
        return new Lock(table, partition == null ? null : new PrimaryKey(partition, key.get(SORT)), mode, item);
    }
}
