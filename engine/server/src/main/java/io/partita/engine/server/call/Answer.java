package io.partita.engine.server.call;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.server.wire.ItemJsonWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Writes the JSON of an answer, once. */
@FunctionalInterface
public interface Answer {
    /** {@code {}}. */
    Answer EMPTY = json -> {
        json.writeStartObject();
        json.writeEndObject();
    };

    /** An empty body. */
    Answer NOTHING = json -> {};

    void write(JsonGenerator json) throws IOException;

    /** The same answer for a caller that takes the compact form, or null if it has only JSON. */
    default @Nullable Page compact() {
        return null;
    }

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

    /** The answer of GetItem, in which Partita's own operations send their documents. */
    static Answer of(Item item) {
        return json -> {
            json.writeStartObject();
            ItemJsonWriter.writeMember(json, "Item", item);
            json.writeEndObject();
        };
    }
}
