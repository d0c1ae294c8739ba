package io.partita.engine.api.table;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The key attributes of a table or of an index. Only a global index has more than one of a kind.
 *
 * @param partitions the one to four attributes that decide where an item lives
 * @param sorts the up to four attributes that order the items of one partition key, the most significant first
 */
public record KeySchema(List<KeyAttribute> partitions, List<KeyAttribute> sorts) {
    public KeySchema {
        partitions = List.copyOf(partitions);
        sorts = List.copyOf(sorts);
        if (partitions.isEmpty()) {
            throw new IllegalArgumentException("a key has a partition key");
        }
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
        for (KeyAttribute each : attributes()) {
            if (each.name().equals(attribute)) {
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
