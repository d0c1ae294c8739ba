package io.partita.engine.api.request;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Ordered keys and their ranges as documents, which a driver and a Partita server add to messages of the protocol. */
public final class OrderEncoding {
    /** The member of CreateTable and UpdateTable that says which of their keys are ordered. */
    public static final String KEYS_MEMBER = "PartitaOrder";

    /** The member that ReadRange has beside those of Scan. */
    public static final String RANGE_MEMBER = "Range";

    private OrderEncoding() {}

    /** For instance {@code {table: true, indexes: {by_day: ["day"]}}}: each ordered index has its nullable attributes. */
    public static Map<String, AttributeValue> keys(TableDefinition table) {
        Map<String, AttributeValue> indexes = new TreeMap<>();
        for (IndexDefinition index : table.indexes()) {
            if (index.key().ordered()) {
                indexes.put(
                        index.name(),
                        AttributeValue.of(index.key().nullable().stream()
                                .sorted()
                                .<AttributeValue>map(AttributeValue::of)
                                .toList()));
            }
        }
        return Map.of("table", AttributeValue.of(table.key().ordered()), "indexes", AttributeValue.of(indexes));
    }

    /**
     * A table with those keys ordered that a document of {@link #keys} names. An empty document names none.
     *
     * @throws StoreException VALIDATION if the document is something else
     */
    public static TableDefinition withKeys(TableDefinition table, Map<String, AttributeValue> keys) {
        return keys.isEmpty()
                ? table
                : decode(
                        KEYS_MEMBER,
                        keys,
                        document -> new TableDefinition(
                                table.name(),
                                document.flag("table") ? table.key().inOrder() : table.key(),
                                table.columns(),
                                table.indexes().stream()
                                        .map(index -> withKey(index, document.document("indexes")))
                                        .toList(),
                                table.tags(),
                                table.settings(),
                                table.comment(),
                                table.rules()));
    }

    private static IndexDefinition withKey(IndexDefinition index, StoredMap ordered) {
        if (!ordered.has(index.name())) {
            return index;
        }
        Set<String> nullable = new HashSet<>();
        for (AttributeValue name : ordered.list(index.name())) {
            if (!(name instanceof AttributeValue.StringValue text)) {
                throw new IllegalArgumentException("the name of a nullable attribute is no string");
            }
            nullable.add(text.value());
        }
        return new IndexDefinition(index.name(), index.scope(), index.key().inOrder(nullable), index.projection());
    }

    /** For instance {@code {from: [7], fromSide: "AFTER", to: [], toSide: "AFTER", ascending: true}}. */
    public static Map<String, AttributeValue> encode(OrderedRange range) {
        return Map.of(
                "from",
                AttributeValue.of(range.from().values()),
                "fromSide",
                AttributeValue.of(range.from().side().name()),
                "to",
                AttributeValue.of(range.to().values()),
                "toSide",
                AttributeValue.of(range.to().side().name()),
                "ascending",
                AttributeValue.of(range.ascending()));
    }

    /**
     * The range of a document.
     *
     * @throws StoreException VALIDATION if the document is something else
     */
    public static OrderedRange decodeRange(Map<String, AttributeValue> range) {
        return decode(
                RANGE_MEMBER,
                range,
                document ->
                        new OrderedRange(bound(document, "from"), bound(document, "to"), document.flag("ascending")));
    }

    private static OrderedRange.Bound bound(StoredMap document, String name) {
        return new OrderedRange.Bound(document.list(name), OrderedRange.Side.valueOf(document.text(name + "Side")));
    }

    private static <T> T decode(String member, Map<String, AttributeValue> document, Function<StoredMap, T> read) {
        try {
            return read.apply(new StoredMap(document));
        } catch (IllegalArgumentException malformed) {
            throw StoreException.validation("Invalid " + member + ": " + malformed.getMessage());
        }
    }
}
