package io.partita.engine.server.item;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;

/**
 * Reports what this server does beyond the protocol, in the shape of an answer to ListTagsOfResource. Every
 * authenticated caller may ask, because the answer says nothing about tables.
 */
final class DescribeExtensions implements Operation {
    private static final Structure REQUEST = Structure.of("DescribeExtensionsInput");

    private final ItemStore store;

    DescribeExtensions(ItemStore store) {
        this.store = store;
    }

    @Override
    public String name() {
        return "DescribeExtensions";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        call.read(REQUEST);
        Capabilities capabilities = store.capabilities();
        return json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("Tags");
            write(json, "TransactionItems", capabilities.transactionLimit().items());
            write(json, "TransactionBytes", capabilities.transactionLimit().bytes());
            write(json, "ConsistentIndexes", capabilities.consistentIndexes());
            json.writeEndArray();
            json.writeEndObject();
        };
    }

    private static void write(JsonGenerator json, String key, Object value) throws IOException {
        json.writeStartObject();
        json.writeStringField("Key", key);
        json.writeStringField("Value", value.toString());
        json.writeEndObject();
    }
}
