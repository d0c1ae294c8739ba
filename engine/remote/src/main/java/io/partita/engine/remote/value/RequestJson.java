package io.partita.engine.remote.value;

import io.partita.engine.api.item.Item;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.util.SdkAutoConstructList;
import software.amazon.awssdk.core.util.SdkAutoConstructMap;
import software.amazon.awssdk.protocols.jsoncore.JsonWriter;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Requests of the SDK as JSON, where the SDK does not send them itself. */
public final class RequestJson {
    private RequestJson() {}

    /** An object whose only member is the request. */
    public static byte[] of(String name, SdkPojo request) {
        JsonWriter json = JsonWriter.create();
        json.writeStartObject().writeFieldName(name);
        writeStructure(json, request);
        return json.writeEndObject().getBytes();
    }

    /** The same of a request that is JSON already. */
    public static byte[] of(String name, byte[] request) {
        return ("{\"" + name + "\":" + new String(request, StandardCharsets.UTF_8) + "}")
                .getBytes(StandardCharsets.UTF_8);
    }

    /** The structure alone. */
    public static byte[] of(SdkPojo structure) {
        JsonWriter json = JsonWriter.create();
        writeStructure(json, structure);
        return json.getBytes();
    }

    /** The structure with a member that the SDK does not know. */
    public static byte[] with(SdkPojo structure, String member, Item document) {
        JsonWriter json = JsonWriter.create();
        json.writeStartObject().writeFieldName(member);
        write(json, WireValues.of(document));
        writeMembers(json, structure);
        return json.writeEndObject().getBytes();
    }

    private static void writeStructure(JsonWriter json, SdkPojo structure) {
        json.writeStartObject();
        writeMembers(json, structure);
        json.writeEndObject();
    }

    private static void writeMembers(JsonWriter json, SdkPojo structure) {
        for (SdkField<?> field : structure.sdkFields()) {
            Object value = field.getValueOrDefault(structure);
            if (value != null && !isLeftOut(value)) {
                json.writeFieldName(field.locationName());
                write(json, value);
            }
        }
    }

    /** What the SDK shows in place of a list or map that nobody has set. */
    private static boolean isLeftOut(Object value) {
        return value instanceof SdkAutoConstructList || value instanceof SdkAutoConstructMap;
    }

    private static void write(JsonWriter json, Object value) {
        if (value instanceof String text) {
            json.writeValue(text);
        } else if (value instanceof AttributeValue scalar && (scalar.s() != null || scalar.n() != null)) {
            // These are most values, and need no walk over the ten members of their structure.
            boolean isText = scalar.s() != null;
            json.writeStartObject()
                    .writeFieldName(isText ? "S" : "N")
                    .writeValue(isText ? scalar.s() : scalar.n())
                    .writeEndObject();
        } else if (value instanceof SdkPojo structure) {
            writeStructure(json, structure);
        } else if (value instanceof Map<?, ?> entries) {
            json.writeStartObject();
            entries.forEach((name, entry) -> {
                json.writeFieldName((String) name);
                write(json, entry);
            });
            json.writeEndObject();
        } else if (value instanceof List<?> elements) {
            json.writeStartArray();
            elements.forEach(element -> write(json, element));
            json.writeEndArray();
        } else if (value instanceof SdkBytes bytes) {
            json.writeValue(bytes.asByteBuffer());
        } else if (value instanceof Integer number) {
            json.writeValue(number.intValue());
        } else if (value instanceof Long number) {
            json.writeValue(number.longValue());
        } else {
            json.writeValue((Boolean) value);
        }
    }
}
