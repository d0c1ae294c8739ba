package io.partita.engine.api.table;

import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.item.AttributeValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table as it was declared.
 *
 * @param name 1 to 255 characters of a-z, A-Z, 0-9, '_', '-' and '.'
 * @param key the primary key
 * @param columns the declared columns in their order, key columns included; may be empty
 * @param indexes local and global secondary indexes
 * @param tags text by name that the store keeps for its callers, as tags do in the protocol. They include the {@link
 *     TableSchema#options}, such as the scan policy in {@code partita:scan}
 * @param settings throughput, protection, class
 */
public record TableDefinition(
        String name,
        KeySchema key,
        List<ColumnDefinition> columns,
        List<IndexDefinition> indexes,
        Map<String, String> tags,
        TableSettings settings,
        @Nullable String comment,
        Map<String, AttributeValue> rules) {

    /** Without a comment and rules. */
    public TableDefinition(
            String name,
            KeySchema key,
            List<ColumnDefinition> columns,
            List<IndexDefinition> indexes,
            Map<String, String> tags,
            TableSettings settings) {
        this(name, key, columns, indexes, tags, settings, null, Map.of());
    }

    /** With the settings that tables have by default. */
    public TableDefinition(
            String name,
            KeySchema key,
            List<ColumnDefinition> columns,
            List<IndexDefinition> indexes,
            Map<String, String> tags) {
        this(name, key, columns, indexes, tags, TableSettings.DEFAULT);
    }

    public TableDefinition {
        columns = List.copyOf(columns);
        indexes = List.copyOf(indexes);
        tags = Map.copyOf(tags);
        rules = Map.copyOf(rules);
    }

    /** A table with a key and nothing else. */
    public static TableDefinition of(String name, KeySchema key) {
        return new TableDefinition(name, key, List.of(), List.of(), Map.of());
    }

    public TableDefinition withIndexes(List<IndexDefinition> newIndexes) {
        return new TableDefinition(name, key, columns, newIndexes, tags, settings, comment, rules);
    }

    public TableDefinition withSettings(TableSettings newSettings) {
        return new TableDefinition(name, key, columns, indexes, tags, newSettings, comment, rules);
    }

    public TableDefinition withKey(KeySchema newKey) {
        return new TableDefinition(name, newKey, columns, indexes, tags, settings, comment, rules);
    }

    public TableDefinition withName(String newName) {
        return new TableDefinition(newName, key, columns, indexes, tags, settings, comment, rules);
    }

    /** The part of the definition that is the table's schema record. */
    public TableSchema schema() {
        return new TableSchema(columns, TableSchema.optionsIn(tags), comment, rules);
    }

    /** With another schema. The other tags stay. */
    public TableDefinition withSchema(TableSchema schema) {
        return with(schema, TableSchema.otherTags(tags));
    }

    /** With another schema, and other tags beside its options. */
    public TableDefinition with(TableSchema schema, Map<String, String> otherTags) {
        Map<String, String> all = new HashMap<>(otherTags);
        all.putAll(schema.options());
        return new TableDefinition(
                name, key, schema.columns(), indexes, all, settings, schema.comment(), schema.rules());
    }

    /** Whether the table or one of its indexes is ordered. */
    public boolean hasOrderedKeys() {
        return key.ordered() || indexes.stream().anyMatch(index -> index.key().ordered());
    }

    /** Whether its indexes take empty keys, and keys of any length. */
    public boolean takesAnyIndexKeys() {
        return tags.containsKey(TableSchema.ANY_INDEX_KEYS);
    }

    /** The index of exactly this name. */
    public Optional<IndexDefinition> index(String indexName) {
        for (IndexDefinition index : indexes) {
            if (index.name().equals(indexName)) {
                return Optional.of(index);
            }
        }
        return Optional.empty();
    }

    public Optional<ColumnDefinition> column(String columnName) {
        return columns.stream()
                .filter(column -> column.name().equals(columnName))
                .findFirst();
    }

    public List<VectorIndex> vectorIndexes() {
        return settings.vectorIndexes();
    }

    /** The vector index of exactly this name. */
    public Optional<VectorIndex> vectorIndex(String indexName) {
        return vectorIndexes().stream()
                .filter(index -> index.name().equals(indexName))
                .findFirst();
    }

    public TableDefinition withVectorIndexes(List<VectorIndex> newIndexes) {
        return withSettings(settings.withVectorIndexes(newIndexes));
    }

    /** The attributes of all keys and search schemas, some of them repeatedly. The protocol lists them in AttributeDefinitions. */
    public List<KeySchema.KeyAttribute> definedAttributes() {
        List<KeySchema.KeyAttribute> attributes = new ArrayList<>(key.attributes());
        indexes.forEach(index -> attributes.addAll(index.key().attributes()));
        vectorIndexes().forEach(index -> attributes.addAll(index.searchSchema()));
        return attributes;
    }

    /** The attributes that an index adds to the primary key; empty if there is no index of this name. */
    public List<String> indexKeyNames(@Nullable String indexName) {
        return indexName == null
                ? List.of()
                : index(indexName).stream()
                        .flatMap(index -> index.key().attributes().stream())
                        .map(KeySchema.KeyAttribute::name)
                        .filter(attribute -> !key.contains(attribute))
                        .toList();
    }

    /** What has capacity of its own: {@link Dimension#TABLE}, and the names of the global indexes. */
    public List<String> capacityHolders() {
        return Stream.concat(
                        Stream.of(Dimension.TABLE),
                        indexes.stream().filter(IndexDefinition::isGlobal).map(IndexDefinition::name))
                .toList();
    }
}
