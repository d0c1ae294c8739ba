package io.partita.engine.server.call;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;

/** Writes the JSON of an answer, once. */
@FunctionalInterface
public interface Answer {
    /** {@code {}}. */
    Answer EMPTY = json -> {
        json.writeStartObject();
        json.writeEndObject();
    };

    void write(JsonGenerator json) throws IOException;

    /** An answer with one member, an object whose members another answer writes. */
    static Answer of(String member, Answer members) {
        return json -> {
            json.writeStartObject();
            json.writeObjectFieldStart(member);
            members.write(json);
            json.writeEndObject();
            json.writeEndObject();
        };
    }
}
