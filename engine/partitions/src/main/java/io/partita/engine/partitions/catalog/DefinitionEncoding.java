package io.partita.engine.partitions.catalog;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.SchemaEncoding;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.validation.TableValidation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tables and indexes as they were declared, as documents, and back. What lies in stores and logs can be added to, and
 * its names never change. Equal definitions make equal documents.
 */
public final class DefinitionEncoding {
    /** The member that holds the schema record. A document without it has columns and options as release 0.2.0 stores them. */
    static final String SCHEMA = "schema";

    private static final String INDEXES = "indexes";
    private static final String PARTITION_PARTS = "partitionParts";
    private static final String ORDERED = "ordered";
    private static final String NULLABLE = "nullable";

    private DefinitionEncoding() {}

    /** A table with its indexes, in the form of release 0.2.0, which has no comments. */
    public static Item encode(TableDefinition definition) {
        return encode(definition, null);
    }

    /** A table with its indexes and its schema record. */
    public static Item encodeWithRecord(TableDefinition definition) {
        return encode(definition, Table.SchemaRecord.of(definition));
    }

    private static Item encode(TableDefinition definition, Table.@Nullable SchemaRecord record) {
        Map<String, AttributeValue> document = new LinkedHashMap<>();
        write(definition, record, document);
        document.put(INDEXES, list(definition.indexes(), index -> AttributeValue.of(entries(index))));
        return Item.of(document);
    }

    public static Item encode(IndexDefinition definition) {
        return Item.of(entries(definition));
    }

    /**
     * The table of a document, with its indexes.
     *
     * @throws StoreException CORRUPTION if it is something else
     */
    public static TableDefinition decodeTable(Item item) {
        return decode(
                item,
                document -> withRecord(readTable(document), document)
                        .withIndexes(document.documents(INDEXES).stream()
                                .map(DefinitionEncoding::readIndex)
                                .toList()));
    }

    /**
     * The index of a document.
     *
     * @throws StoreException CORRUPTION if it is something else
     */
    public static IndexDefinition decodeIndex(Item item) {
        return decode(item, DefinitionEncoding::readIndex);
    }

    private static <T> T decode(Item item, Function<StoredMap, T> read) {
        try {
            return read.apply(new StoredMap(item.attributes()));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new StoreException(ErrorCode.CORRUPTION, "The definition of a table or index is damaged: " + e, e);
        }
    }

    /** Adds a table without its indexes to a document. */
    static void write(
            TableDefinition definition, Table.@Nullable SchemaRecord record, Map<String, AttributeValue> document) {
        document.put("name", AttributeValue.of(definition.name()));
        document.put("key", encode(definition.key()));
        if (record == null) {
            document.put("columns", list(definition.columns(), DefinitionEncoding::encode));
            document.put("tags", encode(definition.tags()));
        } else {
            document.put(SCHEMA, record.document());
            document.put("tags", encode(TableSchema.otherTags(definition.tags())));
        }
        document.put("settings", SettingsEncoding.encode(definition.settings()));
    }

    /** @throws StoreException CORRUPTION if the document has a schema record that cannot be read */
    static TableDefinition withRecord(TableDefinition table, StoredMap document) {
        return document.has(SCHEMA)
                ? table.withSchema(SchemaEncoding.decode(document.entries().get(SCHEMA)))
                : table;
    }

    /** The table of a document, without its indexes and without what its schema record holds. */
    static TableDefinition readTable(StoredMap document) {
        return new TableDefinition(
                document.text("name"),
                decodeKey(document),
                document.has(SCHEMA)
                        ? List.of()
                        : document.documents("columns").stream()
                                .map(DefinitionEncoding::decodeColumn)
                                .toList(),
                List.of(),
                decodeTags(document.document("tags")),
                SettingsEncoding.decode(document));
    }

    private static Map<String, AttributeValue> entries(IndexDefinition definition) {
        Map<String, AttributeValue> document = new LinkedHashMap<>();
        write(definition, document);
        return document;
    }

    /** Adds an index to a document. */
    static void write(IndexDefinition definition, Map<String, AttributeValue> document) {
        IndexProjection projection = definition.projection();
        document.put("name", AttributeValue.of(definition.name()));
        document.put("scope", AttributeValue.of(definition.scope().name()));
        document.put("key", encode(definition.key()));
        if (definition.key().isMultiAttribute()) {
            document.put(
                    PARTITION_PARTS,
                    AttributeValue.of(definition.key().partitions().size()));
        }
        document.put("projection", AttributeValue.of(projection.kind().name()));
        document.put(
                "included",
                list(
                        projection.included().stream()
                                .sorted(Comparator.naturalOrder())
                                .toList(),
                        AttributeValue::of));
    }

    /** The index of a document. */
    static IndexDefinition readIndex(StoredMap document) {
        IndexProjection projection = new IndexProjection(
                IndexProjection.Kind.valueOf(document.text("projection")),
                document.list("included").stream().map(DefinitionEncoding::name).collect(Collectors.toSet()));
        return new IndexDefinition(
                document.text("name"),
                IndexDefinition.Scope.valueOf(document.text("scope")),
                decodeKey(document),
                projection);
    }

    private static String name(AttributeValue included) {
        if (included instanceof StringValue name) {
            return name.value();
        }
        throw new IllegalArgumentException("an included attribute has no name");
    }

    static AttributeValue encode(KeySchema key) {
        return list(key.attributes(), attribute -> encode(key, attribute));
    }

    /** The two marks are left out where they are false. */
    private static AttributeValue encode(KeySchema key, KeyAttribute attribute) {
        Map<String, AttributeValue> entries = new HashMap<>();
        entries.put("name", AttributeValue.of(attribute.name()));
        entries.put("type", AttributeValue.of(attribute.type().name()));
        if (key.ordered()) {
            entries.put(ORDERED, AttributeValue.of(true));
        }
        if (key.nullable().contains(attribute.name())) {
            entries.put(NULLABLE, AttributeValue.of(true));
        }
        return document(entries);
    }

    static KeySchema decodeKey(StoredMap document) {
        List<StoredMap> stored = document.documents("key");
        List<KeyAttribute> attributes = stored.stream()
                .map(attribute ->
                        new KeyAttribute(attribute.text("name"), AttributeType.valueOf(attribute.text("type"))))
                .toList();
        int parts = document.has(PARTITION_PARTS) ? document.integer(PARTITION_PARTS) : 1;
        if (parts < 1
                || attributes.size() < parts
                || attributes.size() > (document.has(PARTITION_PARTS) ? 2 * TableValidation.MAX_KEY_PARTS : 2)) {
            throw new IllegalArgumentException("a key of " + attributes.size() + " attributes");
        }
        return new KeySchema(
                attributes.subList(0, parts),
                attributes.subList(parts, attributes.size()),
                stored.get(0).has(ORDERED),
                stored.stream()
                        .filter(attribute -> attribute.has(NULLABLE))
                        .map(attribute -> attribute.text("name"))
                        .collect(Collectors.toSet()));
    }

    private static AttributeValue encode(ColumnDefinition column) {
        return document(Map.of(
                "name", AttributeValue.of(column.name()),
                "type", AttributeValue.of(column.type().name()),
                "sqlType", AttributeValue.of(column.sqlType())));
    }

    private static ColumnDefinition decodeColumn(StoredMap document) {
        return new ColumnDefinition(
                document.text("name"), AttributeType.valueOf(document.text("type")), document.text("sqlType"));
    }

    private static AttributeValue encode(Map<String, String> tags) {
        return document(tags.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, tag -> AttributeValue.of(tag.getValue()))));
    }

    private static Map<String, String> decodeTags(StoredMap document) {
        return document.entries().keySet().stream().collect(Collectors.toMap(Function.identity(), document::text));
    }

    /** In the order of the names, so that all replicas write the same bytes. */
    static AttributeValue document(Map<String, AttributeValue> entries) {
        return AttributeValue.of(new TreeMap<>(entries));
    }

    static <T> AttributeValue list(List<T> elements, Function<T, AttributeValue> encode) {
        return AttributeValue.of(elements.stream().map(encode).toList());
    }
}
