package io.partita.engine.server.item;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.server.call.Answer;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** Named texts in the shape of an answer to ListTagsOfResource, so that an SDK reads them. */
record TagsAnswer(Map<String, String> values) implements Answer {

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
