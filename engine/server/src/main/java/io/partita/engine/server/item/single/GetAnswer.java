package io.partita.engine.server.item.single;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.answer.CompactAnswer;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.item.request.CapacityWriter;
import io.partita.engine.server.wire.ItemJsonWriter;
import io.partita.engine.server.wire.Parameters;
import java.io.IOException;

/** The answer to a read of one item. */
record GetAnswer(Parameters request, TableDefinition table, GetResponse response) implements Answer {
    @Override
    public Page compact() {
        return CompactAnswer.pageOf(response.item(), CapacityWriter.of(request).wanted(response.consumed()));
    }

    @Override
    public void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        ItemJsonWriter.writeMember(json, "Item", response.item());
        CapacityWriter.of(request).writeMember(json, table, response.consumed());
        json.writeEndObject();
    }
}
