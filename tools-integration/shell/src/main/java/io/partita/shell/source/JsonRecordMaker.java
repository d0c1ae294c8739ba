package io.partita.shell.source;

import io.partita.shell.json.DynamoValues;
import io.partita.shell.json.JsonItems;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes records of JSON objects; columns that are declared to be binaries or sets get these from texts and lists. */
final class JsonRecordMaker {
    private final List<String> columns;
    private final Map<String, ColumnType> types = new HashMap<>();

    /**
     * @param columns the attributes to read; all if empty
     * @param declared what is known of attributes beforehand
     */
    JsonRecordMaker(List<String> columns, Map<String, ColumnType> declared) {
        this.columns = List.copyOf(columns);
        declared.forEach((name, type) -> {
            if (setType(type) != null || type == ColumnType.BINARY) {
                types.put(name, type);
            }
        });
    }

    boolean reads(String attribute) {
        return columns.isEmpty() || columns.contains(attribute);
    }

    private static @Nullable String setType(ColumnType type) {
        return switch (type) {
            case STRING_SET -> "SS";
            case NUMBER_SET -> "NS";
            case BINARY_SET -> "BS";
            default -> null;
        };
    }

    /**
     * The record of an object.
     *
     * @param object as {@link io.partita.shell.json.JsonValues} reads it
     */
    SourceRecord record(long line, @Nullable Object object) {
        try {
            return record(line, JsonItems.attributes(object), JsonItems.isAsStored(object));
        } catch (IllegalArgumentException e) {
            return new SourceRecord.Malformed(line, String.valueOf(e.getMessage()));
        }
    }

    /** The record of attributes that have their types already. It changes the map. */
    SourceRecord record(long line, Map<String, @Nullable Object> attributes, boolean isAsStored) {
        try {
            if (!columns.isEmpty()) {
                attributes.keySet().retainAll(columns);
            }
            types.forEach((name, type) ->
                    attributes.computeIfPresent(name, (sameName, value) -> declared(sameName, type, value)));
            return new SourceRecord.Item(line, attributes, isAsStored);
        } catch (IllegalArgumentException e) {
            return new SourceRecord.Malformed(line, String.valueOf(e.getMessage()));
        }
    }

    private static Object declared(String name, ColumnType type, Object value) {
        String setType = setType(type);
        try {
            if (setType != null && value instanceof List<?> list) {
                return DynamoValues.set(setType, list);
            }
            return type == ColumnType.BINARY && value instanceof String ? DynamoValues.binary(value) : value;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
        }
    }
}
