package io.partita.engine.server.wire;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.table.KeySchema;
import java.io.IOException;
import java.util.List;

/** The member KeySchema of a table, an index or a stream. */
public final class KeySchemaWriter {
    private KeySchemaWriter() {}

    public static void write(JsonGenerator json, KeySchema key) throws IOException {
        write(
                json,
                key.attributes().stream().map(KeySchema.KeyAttribute::name).toList(),
                key.partitions().size());
    }

    /**
     * Writes the member {@code KeySchema}.
     *
     * @param names of the partition key, and of the sort key if there is one
     */
    public static void write(JsonGenerator json, List<String> names) throws IOException {
        write(json, names, 1);
    }

    private static void write(JsonGenerator json, List<String> names, int partitions) throws IOException {
        json.writeArrayFieldStart("KeySchema");
        for (int i = 0; i < names.size(); i++) {
            json.writeStartObject();
            json.writeStringField("AttributeName", names.get(i));
            json.writeStringField("KeyType", i < partitions ? "HASH" : "RANGE");
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
