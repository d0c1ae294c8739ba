package io.partita.engine.api.table;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The key attributes of a table or of an index. Only a global index has more than one of a kind.
 *
 * @param partitions the one to four attributes that decide where an item lives
 * @param sorts the up to four attributes that order the items of one partition key, the most significant first
 * @param ordered whether ranges of the partition key can be read in order. Only Partita's engine has such keys
 * @param nullable of an ordered global index, the attributes that an item may lack, or have as NULL, and still have its
 *     entry. Only the read of a range returns such entries
 */
public record KeySchema(
        List<KeyAttribute> partitions, List<KeyAttribute> sorts, boolean ordered, Set<String> nullable) {

    /** The entries of an ordered key lie in this many sorted buckets. It is part of the format on disk. */
    public static final int BUCKETS = 8;

    public KeySchema {
        partitions = List.copyOf(partitions);
        sorts = List.copyOf(sorts);
        nullable = Set.copyOf(nullable);
        if (partitions.isEmpty()) {
            throw new IllegalArgumentException("a key has a partition key");
        }
    }

    /** A key as DynamoDB has it. */
    public KeySchema(List<KeyAttribute> partitions, List<KeyAttribute> sorts) {
        this(partitions, sorts, false, Set.of());
    }

    /** A key of one or two attributes. */
    public KeySchema(KeyAttribute partition, @Nullable KeyAttribute sort) {
        this(List.of(partition), sort == null ? List.of() : List.of(sort));
    }

    /** A key attribute and its type, which is S, N or B. */
    public record KeyAttribute(String name, AttributeType type) {
        public KeyAttribute {
            if (!type.mayBeKey()) {
                throw new IllegalArgumentException(
                        "key attribute \"" + name + "\" must be a string, number or binary, not a " + type.words());
            }
        }
    }

    /** The same attributes as an ordered key. */
    public KeySchema inOrder() {
        return inOrder(nullable);
    }

    /** The same attributes as the ordered key of an index, of which some may be NULL. */
    public KeySchema inOrder(Set<String> nullableAttributes) {
        return new KeySchema(partitions, sorts, true, nullableAttributes);
    }

    /** The same attributes as DynamoDB has them. */
    public KeySchema hashed() {
        return new KeySchema(partitions, sorts);
    }

    /** The attributes that order the entries: those of this key, then the other ones of the table's key. */
    public List<KeyAttribute> orderOf(KeySchema tableKey) {
        List<KeyAttribute> order = new ArrayList<>(attributes());
        for (KeyAttribute attribute : tableKey.attributes()) {
            if (!contains(attribute.name())) {
                order.add(attribute);
            }
        }
        return order;
    }

    /** An item's values of the attributes that {@link #orderOf order} the entries, or null if it has no entry. */
    public @Nullable List<AttributeValue> valuesOf(KeySchema tableKey, Item item) {
        List<AttributeValue> values = new ArrayList<>();
        for (KeyAttribute attribute : orderOf(tableKey)) {
            AttributeValue value = valueOf(attribute, item);
            if (value == null) {
                return null;
            }
            values.add(value);
        }
        return values;
    }

    /** The value by which an attribute places an item, which may be NULL; null if the item has no entry because of it. */
    public @Nullable AttributeValue valueOf(KeyAttribute attribute, Item item) {
        AttributeValue value = item.get(attribute.name());
        if (value == null || value.type() == AttributeType.NULL) {
            return nullable.contains(attribute.name()) ? AttributeValue.NullValue.NULL : null;
        }
        return value.type() == attribute.type() ? value : null;
    }

    /** The first attribute of the partition key. */
    public KeyAttribute partition() {
        return partitions.get(0);
    }

    /** The first attribute of the sort key, or null if there is none. */
    public @Nullable KeyAttribute sort() {
        return attribute(partitions.size());
    }

    public boolean hasSort() {
        return !sorts.isEmpty();
    }

    /** Whether its partition key or its sort key has several attributes. */
    public boolean isMultiAttribute() {
        return partitions.size() > 1 || sorts.size() > 1;
    }

    /** All attributes, partition key first. */
    public List<KeyAttribute> attributes() {
        if (isMultiAttribute()) {
            return Stream.concat(partitions.stream(), sorts.stream()).toList();
        }
        return sorts.isEmpty() ? partitions : List.of(partitions.get(0), sorts.get(0));
    }

    /** One of the {@link #attributes}, or null after the last. */
    public @Nullable KeyAttribute attribute(int position) {
        int inSorts = position - partitions.size();
        if (inSorts < 0) {
            return partitions.get(position);
        }
        return inSorts < sorts.size() ? sorts.get(inSorts) : null;
    }

    /** Whether the attribute of this name is one of the key. */
    public boolean contains(String attribute) {
        for (int i = 0; attribute(i) != null; i++) {
            if (attribute(i).name().equals(attribute)) {
                return true;
            }
        }
        return false;
    }

    /** The item that has this key of a table, and nothing else. */
    public Item itemOf(PrimaryKey key) {
        Map<String, AttributeValue> attributes = new LinkedHashMap<>();
        attributes.put(partition().name(), key.partition());
        if (sort() != null && key.sort() != null) {
            attributes.put(sort().name(), key.sort());
        }
        return Item.of(attributes);
    }

    /** The primary key of an item that has the key attributes of this table. */
    public PrimaryKey keyOf(Item item) {
        KeyAttribute sort = sort();
        return new PrimaryKey(
                Objects.requireNonNull(item.get(partition().name())), sort == null ? null : item.get(sort.name()));
    }
}
