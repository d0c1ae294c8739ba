package io.partita.engine.server.files;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.partita.engine.api.item.Item;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.protocol.JsonFormat;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.AttributesShape;
import io.partita.engine.server.wire.ItemJsonWriter;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** DynamoDB JSON: an object with the member {@code Item} on each line. */
public final class JsonLineItems implements ItemReader {
    private static final Member<Attributes> ITEM = Member.of("Item", AttributesShape.MEMBER);
    private static final Structure LINE = Structure.of("Line", ITEM);

    private final JsonParser json;

    JsonLineItems(InputStream text) throws IOException {
        this.json = JsonFormat.parser(text);
    }

    @Override
    public @Nullable Item next() throws IOException {
        try {
            return json.nextToken() == null ? null : item();
        } catch (JsonProcessingException malformed) {
            // The parser's own message would quote the data.
            throw new IOException(
                    "The file is not JSON in line " + json.currentLocation().getLineNr(), malformed);
        }
    }

    private Item item() throws IOException {
        try {
            Attributes item = json.currentToken() == JsonToken.START_OBJECT
                    ? LINE.read(json).get(ITEM)
                    : null;
            if (item == null) {
                throw ServiceException.validation("Expected an object with the member Item");
            }
            return Item.of(item.checked());
        } catch (ServiceException refused) {
            while (!json.getParsingContext().inRoot()) {
                json.nextToken();
            }
            throw new IllegalArgumentException(
                    Objects.requireNonNullElse(refused.text(), "A value is not of DynamoDB JSON"), refused);
        }
    }

    /** Writes a line whose members are items. */
    public static void write(OutputStream out, Map<String, Item> members) throws IOException {
        try (JsonGenerator json = JsonFormat.generator(out)
                .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
                .disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM)) {
            json.writeStartObject();
            for (Map.Entry<String, Item> member : members.entrySet()) {
                ItemJsonWriter.writeMember(json, member.getKey(), member.getValue());
            }
            json.writeEndObject();
            json.writeRaw('\n');
        }
    }
}
