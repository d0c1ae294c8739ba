package io.partita.engine.api.table;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The definition of a vector index as a document, and back. */
public final class VectorIndexEncoding {

    private VectorIndexEncoding() {}

    public static AttributeValue encode(VectorIndex index) {
        return document(Map.of(
                "name", AttributeValue.of(index.name()),
                "attribute", AttributeValue.of(index.attribute()),
                "dimensions", AttributeValue.of(index.dimensions()),
                "distance", AttributeValue.of(index.distance().name()),
                "partitionKey", encode(index.partitionKey() == null ? List.of() : List.of(index.partitionKey())),
                "filters", encode(index.filters()),
                "projection", AttributeValue.of(index.projection().kind().name()),
                "included",
                        AttributeValue.of(index.projection().included().stream()
                                .sorted()
                                .<AttributeValue>map(AttributeValue::of)
                                .toList())));
    }

    private static AttributeValue encode(List<KeyAttribute> attributes) {
        return AttributeValue.of(attributes.stream()
                .map(each -> document(Map.of(
                        "name",
                        AttributeValue.of(each.name()),
                        "type",
                        AttributeValue.of(each.type().name()))))
                .toList());
    }

    /** In the order of the names, so that all replicas write the same bytes. */
    private static AttributeValue document(Map<String, AttributeValue> members) {
        return AttributeValue.of(new TreeMap<>(members));
    }

    /**
     * Reads the document of an index.
     *
     * @throws IllegalArgumentException if the document is something else
     */
    public static VectorIndex decode(StoredMap document) {
        return new VectorIndex(
                document.text("name"),
                document.text("attribute"),
                document.integer("dimensions"),
                VectorDistance.valueOf(document.text("distance")),
                attributes(document, "partitionKey").stream().findFirst().orElse(null),
                attributes(document, "filters"),
                new IndexProjection(
                        IndexProjection.Kind.valueOf(document.text("projection")),
                        Set.copyOf(document.texts("included"))));
    }

    private static List<KeyAttribute> attributes(StoredMap document, String member) {
        return document.documents(member).stream()
                .map(each -> new KeyAttribute(each.text("name"), AttributeType.valueOf(each.text("type"))))
                .toList();
    }
}
