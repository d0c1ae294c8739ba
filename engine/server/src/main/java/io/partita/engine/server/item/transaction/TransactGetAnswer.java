package io.partita.engine.server.item.transaction;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.item.request.CapacityWriter;
import io.partita.engine.server.wire.ItemJsonWriter;
import io.partita.engine.server.wire.Parameters;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The answer to TransactGetItems.
 *
 * @param tables the table of each response
 * @param responses in the order of the request
 */
record TransactGetAnswer(Parameters request, List<TableDefinition> tables, List<GetResponse> responses)
        implements Answer {
    @Override
    public void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("Responses");
        Map<TableDefinition, Consumed> consumed = new LinkedHashMap<>();
        for (int i = 0; i < responses.size(); i++) {
            GetResponse response = responses.get(i);
            consumed.merge(tables.get(i), response.consumed(), Consumed::plus);
            json.writeStartObject();
            if (!isEmpty(response.item())) {
                ItemJsonWriter.writeMember(json, "Item", response.item());
            }
            json.writeEndObject();
        }
        json.writeEndArray();
        CapacityWriter.ofTransaction(request)
                .writeMember(json, consumed.entrySet(), Map.Entry::getKey, Map.Entry::getValue);
        json.writeEndObject();
    }

    /** An item without the attributes that are wanted looks like one that is not there. */
    private static boolean isEmpty(@Nullable Item item) {
        return item == null || item.attributes().isEmpty();
    }
}
