package io.partita.shell.source;

import io.partita.shell.json.DynamoValues;
import io.partita.shell.json.JsonValues;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/** The sample items of one table in a model of NoSQL Workbench. A record's line is its position among them. */
public final class ModelFile implements RecordSource {

    private static final int MOST_CHARACTERS = 32 << 20;

    private final Map<?, ?> table;
    private final Iterator<?> items;
    private final JsonRecordMaker records;
    private long position;

    private ModelFile(Map<?, ?> table, JsonRecordMaker records) {
        this.table = table;
        this.records = records;
        // Facets may repeat the items of the table.
        this.items = Stream.concat(Stream.of(table), objects(table.get("TableFacets")))
                .flatMap(part -> objects(part.get("TableData")))
                .map(DynamoValues::completed)
                .distinct()
                .iterator();
    }

    static boolean isModel(Map<String, Object> object) {
        return object.get("DataModel") instanceof List && object.containsKey("ModelName");
    }

    /** Opens the named table, or the model's only one. */
    static ModelFile open(FileSample sample, String name, JsonRecordMaker records) throws IOException {
        StringWriter text = new StringWriter();
        if (IOUtils.copyLarge(sample.content(), text, 0, MOST_CHARACTERS + 1) > MOST_CHARACTERS) {
            throw new IOException(
                    "this model of NoSQL Workbench is larger than 32 MB; save its items as JSON lines first");
        }
        List<Map<?, ?>> tables;
        try {
            tables = objects(member(JsonValues.parse(text.toString()), "DataModel"))
                    .filter(table -> table.get("TableName") instanceof String)
                    .toList();
        } catch (IllegalArgumentException malformed) {
            throw new IOException("this model of NoSQL Workbench is malformed: " + malformed.getMessage(), malformed);
        }
        List<String> names =
                tables.stream().map(table -> table.get("TableName").toString()).toList();
        if (names.size() != 1 && !names.contains(name)) {
            throw new IOException("this model of NoSQL Workbench has "
                    + (names.isEmpty()
                            ? "no table"
                            : "the tables " + String.join(" and ", names)
                                    + "; import into a table of one of these names"));
        }
        return new ModelFile(tables.get(Math.max(0, names.indexOf(name))), records);
    }

    private static @Nullable Object member(@Nullable Object object, String name) {
        return object instanceof Map<?, ?> map ? map.get(name) : null;
    }

    private static Stream<Map<?, ?>> objects(@Nullable Object list) {
        return list instanceof List<?> elements
                ? elements.stream().filter(Map.class::isInstance).map(element -> (Map<?, ?>) element)
                : Stream.empty();
    }

    /** The types of the key attributes by their names, the partition key first. */
    public Map<String, ColumnType> key() {
        Map<String, ColumnType> key = new LinkedHashMap<>();
        for (String role : List.of("PartitionKey", "SortKey")) {
            Object attribute = member(table.get("KeyAttributes"), role);
            if (member(attribute, "AttributeName") instanceof String name && !name.isEmpty()) {
                key.put(
                        name,
                        switch (String.valueOf(member(attribute, "AttributeType"))) {
                            case "N" -> ColumnType.NUMBER;
                            case "B" -> ColumnType.BINARY;
                            default -> ColumnType.TEXT;
                        });
            }
        }
        return key;
    }

    @Override
    public @Nullable SourceRecord next() {
        return items.hasNext() ? records.record(++position, items.next()) : null;
    }

    @Override
    public List<String> notes() {
        return objects(table.get("GlobalSecondaryIndexes")).findAny().isEmpty()
                ? List.of()
                : List.of("an import leaves out the indexes of a model; partita workbench creates them too");
    }

    @Override
    public void close() {}
}
