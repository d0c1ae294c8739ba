package io.partita.engine.server.call;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** The answer to ListTagsOfResource. Partita's own operations answer named texts in this shape, so that an SDK reads them. */
public record TagsAnswer(Map<String, String> values) implements Answer {

    @Override
    public void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("Tags");
        for (Map.Entry<String, String> value : new TreeMap<>(values).entrySet()) {
            json.writeStartObject();
            json.writeStringField("Key", value.getKey());
            json.writeStringField("Value", value.getValue());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
