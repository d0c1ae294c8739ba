package io.partita.engine.api.table;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.Vectors;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index that finds the items whose vectors are nearest to a given one.
 *
 * @param name unique among all indexes of its table
 * @param attribute holds the vector, as a list of numbers
 * @param partitionKey the attribute that each search has to name, or null. An item without it is not in the index
 * @param filters the further attributes by which a search can filter
 */
public record VectorIndex(
        String name,
        String attribute,
        int dimensions,
        VectorDistance distance,
        @Nullable KeyAttribute partitionKey,
        List<KeyAttribute> filters,
        IndexProjection projection) {

    /** The filters are sorted, because their order has no meaning. */
    public VectorIndex {
        filters = filters.stream()
                .sorted(Comparator.comparing(KeyAttribute::name))
                .toList();
    }

    /** The partition key and the filters. */
    public List<KeyAttribute> searchSchema() {
        return partitionKey == null
                ? filters
                : Stream.concat(Stream.of(partitionKey), filters.stream()).toList();
    }

    /** The vector, the partition key and the filters. */
    public List<String> attributes() {
        return Stream.concat(Stream.of(attribute), searchSchema().stream().map(KeyAttribute::name))
                .toList();
    }

    /** The vector by which it finds an item, or null if it leaves the item out. */
    public float @Nullable [] vectorOf(Item item) {
        float[] vector = partitionKey != null && valueOf(partitionKey, item) == null
                ? null
                : Vectors.floats(item.get(attribute));
        return vector != null && vector.length == dimensions ? vector : null;
    }

    /** What the condition of a search sees of an item. */
    public Item searchable(Item item) {
        Map<String, AttributeValue> values = new HashMap<>();
        for (KeyAttribute each : searchSchema()) {
            AttributeValue value = valueOf(each, item);
            if (value != null) {
                values.put(each.name(), value);
            }
        }
        return values.isEmpty() ? Item.EMPTY : Item.of(Map.copyOf(values));
    }

    private static @Nullable AttributeValue valueOf(KeyAttribute attribute, Item item) {
        AttributeValue value = item.get(attribute.name());
        return value != null && value.type() == attribute.type() ? value : null;
    }

    /** Whether a search can return an attribute of a table with this key. */
    public boolean projects(String other, KeySchema tableKey) {
        return projection.kind() == IndexProjection.Kind.ALL
                || tableKey.contains(other)
                || projection.included().contains(other)
                || attributes().contains(other);
    }

    public VectorIndex withName(String newName) {
        return new VectorIndex(newName, attribute, dimensions, distance, partitionKey, filters, projection);
    }

    /** The same index of attributes that have got other names. */
    public VectorIndex renaming(UnaryOperator<String> names) {
        UnaryOperator<KeyAttribute> renamed = each -> new KeyAttribute(names.apply(each.name()), each.type());
        return new VectorIndex(
                name,
                names.apply(attribute),
                dimensions,
                distance,
                partitionKey == null ? null : renamed.apply(partitionKey),
                filters.stream().map(renamed).toList(),
                new IndexProjection(
                        projection.kind(),
                        projection.included().stream().map(names).collect(Collectors.toSet())));
    }

    /** Names it in a message. */
    public String words() {
        return "the vector index \"" + name + "\"";
    }
}
