package io.partita.engine.api.table;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The schema record of a table: what SQL declares beyond keys and indexes. It changes as a whole, by compare-and-set on
 * its {@link TableDescription.SchemaStatus#version}.
 *
 * @param columns in their order, with their defaults, constraints and comments
 * @param options the kind of the table and its options, under the names of the tags that show them
 */
public record TableSchema(
        List<ColumnDefinition> columns,
        Map<String, String> options,
        @Nullable String comment) {

    /** The table that holds schema records at an endpoint whose catalog does not. */
    public static final String SYSTEM_TABLE = "partita_schemas";

    /** That of a table which the protocol has made. */
    public static final TableSchema EMPTY = new TableSchema(List.of(), Map.of(), null);

    public TableSchema {
        columns = List.copyOf(columns);
        options = Map.copyOf(options);
    }

    /** Whether a tag of this name shows an option. */
    public static boolean isOption(String tag) {
        return (tag.startsWith("partita:") || tag.startsWith("partita.")) && !tag.startsWith(ColumnTags.PREFIX);
    }

    /** The options among these tags. */
    public static Map<String, String> optionsIn(Map<String, String> tags) {
        Map<String, String> options = new HashMap<>(tags);
        options.keySet().removeIf(tag -> !isOption(tag));
        return options;
    }

    /** The tags that show no part of a schema. */
    public static Map<String, String> otherTags(Map<String, String> tags) {
        Map<String, String> others = ColumnTags.without(tags);
        others.keySet().removeIf(TableSchema::isOption);
        return others;
    }

    /** Whether the table or one of its columns has a comment, which tags cannot hold. */
    public boolean hasComments() {
        return comment != null || columns.stream().anyMatch(column -> column.comment() != null);
    }

    /** The schema after a client that knows no comments has replaced its columns and options. */
    public TableSchema redeclared(List<ColumnDefinition> newColumns, Map<String, String> newOptions) {
        Map<String, @Nullable String> comments = new HashMap<>();
        columns.forEach(column -> comments.put(column.name(), column.comment()));
        return new TableSchema(
                newColumns.stream()
                        .map(column -> column.withComment(comments.get(column.name())))
                        .toList(),
                newOptions,
                comment);
    }
}
