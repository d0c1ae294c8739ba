package io.partita.engine.partitions.keyspace;

import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.storage.key.KeyBuffer;
import io.partita.engine.storage.key.KeyEncoding;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a table or of an index, ordered by the hash of their partition key, the partition key, and the
 * attributes behind it. A table's entries are its items; an index's entries are projected items, and the table's
 * key at the end of theirs tells apart items that are alike in the index's key. Immutable.
 *
 * <p>An ordered keyspace keeps only the top bits of the hash. So it is a few buckets, each sorted by key.
 */
public final class Keyspace {
    private static final int ID_AT = 1;
    static final int HASH_AT = ID_AT + Integer.BYTES;
    private static final int BUCKET_SHIFT = Long.SIZE - Integer.numberOfTrailingZeros(KeySchema.BUCKETS);
    private static final long BUCKET_MASK = -1L << BUCKET_SHIFT;
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** Where the partition key begins in a storage key: behind the space, the id and the hash. */
    public static final int KEY_AT = HASH_AT + Long.BYTES;

    private final Space space;
    private final int id;
    private final KeySchema key;
    private final List<KeyAttribute> attributes;
    private final Projection keyProjection;

    private Keyspace(Space space, int id, KeySchema key, List<KeyAttribute> attributes) {
        this.space = space;
        this.id = id;
        this.key = key;
        this.attributes = List.copyOf(attributes);
        this.keyProjection = Projection.of(
                attributes.stream().map(attribute -> Path.of(attribute.name())).toList());
    }

    /**
     * A keyspace of these attributes.
     *
     * @param attributes all that make up a storage key; those of the key come first
     */
    public static Keyspace of(Space space, int id, KeySchema key, List<KeyAttribute> attributes) {
        if (attributes.size() < key.attributes().size()
                || !attributes.subList(0, key.attributes().size()).equals(key.attributes())) {
            throw new IllegalArgumentException("a keyspace does not begin with its key");
        }
        return new Keyspace(space, id, key, attributes);
    }

    /** The keyspace of a table's items. */
    public static Keyspace ofTable(int table, KeySchema key) {
        return new Keyspace(Space.ITEMS, table, key, key.attributes());
    }

    /** The keyspace of an index: its own key, then what is not yet there of the table's. */
    public static Keyspace ofIndex(Space space, int index, KeySchema key, KeySchema tableKey) {
        // The entries of a local index have the hashes of their items.
        boolean followsTable = space == Space.LOCAL_INDEX && tableKey.ordered();
        return new Keyspace(space, index, followsTable ? key.inOrder() : key, key.orderOf(tableKey));
    }

    /** What kind of entries these are. */
    public Space space() {
        return space;
    }

    /** The id of the table or index. */
    public int id() {
        return id;
    }

    /** The key by which this is queried. */
    public KeySchema key() {
        return key;
    }

    /** The attributes that make up a storage key, in their order. */
    public List<KeyAttribute> attributes() {
        return attributes;
    }

    /** The storage key of an item with this primary key, whose values must have the right types. */
    public byte[] keyOf(PrimaryKey primaryKey) {
        KeyBuffer buffer = begin(primaryKey.partition());
        AttributeValue sort = primaryKey.sort();
        if (sort != null) {
            KeyEncoding.append(buffer, sort);
        }
        return buffer.toByteArray();
    }

    /**
     * The storage key of an item here, or null if the item has no place here, because one of the attributes is
     * of another type, or is absent and not nullable.
     */
    public byte @Nullable [] keyOf(Item item) {
        AttributeValue partition = partitionOf(item);
        if (partition == null) {
            return key.nullable().isEmpty() ? null : keyWithoutPartition(item);
        }
        KeyBuffer buffer = begin(partition);
        return append(buffer, item, key.partitions().size()) ? buffer.toByteArray() : null;
    }

    /** Whether {@link #keyOf(Item)} gives a key. */
    public boolean hasPlaceFor(Item item) {
        for (KeyAttribute attribute : attributes) {
            if (key.valueOf(attribute, item) == null) {
                return false;
            }
        }
        return true;
    }

    /** Whether {@link #keyOf(Item)} gives one key for two items. */
    public boolean hasOnePlaceFor(Item one, Item other) {
        for (KeyAttribute attribute : attributes) {
            AttributeValue value = key.valueOf(attribute, one);
            if (value == null || !value.equals(key.valueOf(attribute, other))) {
                return false;
            }
        }
        return true;
    }

    /** Entries with NULL in their partition key are no collection. There may be many, so the whole key spreads them. */
    private byte @Nullable [] keyWithoutPartition(Item item) {
        KeyBuffer buffer = space.begin(id).writeLong(0);
        if (!append(buffer, item, 0)) {
            return null;
        }
        KeyEncoding.setHash(buffer, HASH_AT, BUCKET_MASK);
        return buffer.toByteArray();
    }

    /** Appends the attributes from one on, and returns whether the item has them all. */
    private boolean append(KeyBuffer buffer, Item item, int first) {
        for (int i = first; i < attributes.size(); i++) {
            AttributeValue value = key.valueOf(attributes.get(i), item);
            if (value == null) {
                return false;
            }
            KeyEncoding.appendNullable(buffer, value);
        }
        return true;
    }

    /** Whether an entry has NULL in its key. */
    public boolean hasNull(Item entry) {
        for (String name : key.nullable()) {
            AttributeValue value = entry.get(name);
            if (value == null || value.type() == AttributeType.NULL) {
                return true;
            }
        }
        return false;
    }

    /** The partition key value of an item, a list if it has several attributes; null if the item has none here. */
    public @Nullable AttributeValue partitionOf(Item item) {
        if (key.partitions().size() == 1) {
            return valueOf(item, key.partition());
        }
        List<AttributeValue> parts = key.partitions().stream()
                .map(attribute -> valueOf(item, attribute))
                .toList();
        return parts.contains(null) ? null : AttributeValue.of(parts);
    }

    /** The same of a key condition, or null if its values do not fit the partition key. */
    public @Nullable AttributeValue partitionOf(KeyCondition condition) {
        int count = key.partitions().size();
        if (count == 1) {
            return condition.partition().type() == key.partition().type() ? condition.partition() : null;
        }
        List<AttributeValue> parts = condition.values();
        return parts.size() >= count
                        && IntStream.range(0, count)
                                .allMatch(i ->
                                        parts.get(i).type() == attributes.get(i).type())
                ? AttributeValue.of(parts.subList(0, count))
                : null;
    }

    private static @Nullable AttributeValue valueOf(Item item, KeyAttribute attribute) {
        AttributeValue value = item.get(attribute.name());
        return value != null && value.type() == attribute.type() ? value : null;
    }

    /** What begins the storage keys of one partition key value. */
    public KeyBuffer begin(AttributeValue partition) {
        KeyBuffer buffer = space.begin(id);
        KeyEncoding.appendWithHash(buffer, partition, key.ordered() ? BUCKET_MASK : -1);
        return buffer;
    }

    /** The hash of the entries in one bucket of an ordered keyspace. */
    static long hashOfBucket(int bucket) {
        return (long) bucket << BUCKET_SHIFT;
    }

    /** Where the collection of a partition key value begins. */
    public KeyPosition positionOf(AttributeValue partition) {
        return key.ordered() ? positionOf(begin(partition).toByteArray()) : KeyPosition.of(KeyEncoding.hash(partition));
    }

    /** The last position at which a partition can begin and still have a storage key, or the beginning of one. */
    public KeyPosition positionOf(byte[] storageKey) {
        int end = KEY_AT;
        for (int i = 0; key.ordered() && i < key.partitions().size() && end < storageKey.length; i++) {
            end = KeyEncoding.isNull(storageKey, end) ? storageKey.length : KeyEncoding.endOf(storageKey, end);
        }
        return new KeyPosition(hashOf(storageKey), Arrays.copyOfRange(storageKey, KEY_AT, end));
    }

    /** The position with which all keys of a range begin, as those of one collection do; or null if there is none. */
    public @Nullable KeyPosition collectionOf(KeyRange range) {
        if (!range.isOfOneHash()) {
            return null;
        }
        KeyPosition position = positionOf(range.from());
        return Arrays.compareUnsigned(range.to(), KeyBuffer.behindPrefix(position.in(range.from()))) <= 0
                ? position
                : null;
    }

    /** The entries that begin with a position. */
    public KeyRange under(KeyPosition position) {
        return KeyRange.ofPrefix(position.in(space.prefix(id)));
    }

    /** Whether a partition can begin at a position, which then cuts no collection. */
    public boolean maySplitAt(KeyPosition position) {
        return positionOf(position.in(space.prefix(id))).equals(position);
    }

    /** The entries whose hash lies in the range. */
    public KeyRange range(HashRange hashes) {
        return hashes.keys(space, id);
    }

    /** All entries. */
    public KeyRange all() {
        return KeyRange.ofPrefix(space.prefix(id));
    }

    /** The attributes of an entry that make up its key, as a page returns them to say where it ended. */
    public Item keyAttributes(Item entry) {
        Item present = keyProjection.apply(entry);
        if (present.attributes().size() == attributes.size()) {
            return present;
        }
        Map<String, AttributeValue> values = new LinkedHashMap<>();
        for (KeyAttribute attribute : attributes) {
            AttributeValue value = key.valueOf(attribute, entry);
            if (value == null) {
                throw new IllegalStateException("an entry without its key attribute " + attribute.name());
            }
            values.put(attribute.name(), value);
        }
        return Item.of(values);
    }

    /** The id of the keyspace that a storage key belongs to. */
    public static int idOf(byte[] storageKey) {
        return (int) INTS.get(storageKey, ID_AT);
    }

    /** The same key in another keyspace of its kind. */
    public static byte[] withId(byte[] storageKey, int id) {
        byte[] other = storageKey.clone();
        INTS.set(other, ID_AT, id);
        return other;
    }

    static void setHash(byte[] storageKey, long hash) {
        LONGS.set(storageKey, HASH_AT, hash);
    }

    /** The hash in a storage key of any keyspace. */
    public static long hashOf(byte[] storageKey) {
        return (long) LONGS.get(storageKey, HASH_AT);
    }
}
