package io.partita.shell.source;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where the items of a JSON file are.
 *
 * @param path the names that lead from a value of the file to the list of items; empty if it is an item or such a list
 * @param members the names that the envelope around the items may have; empty if its names are those of tables
 * @param hasTables whether the path leads to an object that has a list of items for each table
 */
record JsonLayout(List<String> path, Set<String> members, boolean hasTables) {
    static final JsonLayout NO_ENVELOPE = new JsonLayout(List.of(), Set.of(), false);

    /** What {@code aws dynamodb scan} and {@code query} print beside the items, and programs with the SDK. */
    private static final Set<String> PAGE = Set.of(
            "Items",
            "Count",
            "ScannedCount",
            "LastEvaluatedKey",
            "ConsumedCapacity",
            "NextToken",
            "$metadata",
            "ResponseMetadata");

    /** What {@code batch-get-item} prints. */
    private static final Set<String> BATCH =
            Set.of("Responses", "UnprocessedKeys", "ConsumedCapacity", "$metadata", "ResponseMetadata");

    /** A whole request of {@code batch-write-item} has these members. */
    private static final Set<String> REQUEST =
            Set.of("RequestItems", "ReturnConsumedCapacity", "ReturnItemCollectionMetrics");

    /** Finds the layout from the outline of the first object. An object with a member that AWS does not write is a record. */
    static JsonLayout of(Map<String, Object> first) {
        Object responses = first.get("Responses");
        if (first.get("Items") instanceof List && PAGE.containsAll(first.keySet())) {
            return new JsonLayout(List.of("Items"), PAGE, false);
        } else if ((responses instanceof List || responses instanceof Map) && BATCH.containsAll(first.keySet())) {
            return new JsonLayout(List.of("Responses"), BATCH, responses instanceof Map);
        } else if (first.get("RequestItems") instanceof Map<?, ?> tables
                && areWrites(tables)
                && REQUEST.containsAll(first.keySet())) {
            return new JsonLayout(List.of("RequestItems"), REQUEST, true);
        }
        return areWrites(first) ? new JsonLayout(List.of(), Set.of(), true) : NO_ENVELOPE;
    }

    private static boolean areWrites(Map<?, ?> tables) {
        return tables.values().stream().allMatch(List.class::isInstance)
                && tables.values().stream()
                        .flatMap(list -> ((List<?>) list).stream())
                        .anyMatch(first -> first instanceof Map<?, ?> write
                                && (write.containsKey("PutRequest") || write.containsKey("DeleteRequest")));
    }

    JsonLayout ofTable(String table) {
        return new JsonLayout(Stream.concat(path.stream(), Stream.of(table)).toList(), members, false);
    }
}
