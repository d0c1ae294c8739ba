package io.partita.engine.server.item.page;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.answer.EncodedPage;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.item.request.CapacityWriter;
import io.partita.engine.server.wire.ItemJsonWriter;
import io.partita.engine.server.wire.Parameters;
import java.io.IOException;
import java.util.List;

/** A page of Query or Scan. */
record PageAnswer(Parameters request, TableDefinition table, Page page, Items items) implements Answer {
    /** How the caller wants the items. */
    enum Items {
        COUNTED,
        JSON,
        ENCODED;

        static Items of(Selection selection, Call call) {
            if (selection.countOnly()) {
                return COUNTED;
            }
            return call.readsEncodedPages() ? ENCODED : JSON;
        }
    }

    @Override
    public Page compact() {
        return new Page(
                items == Items.COUNTED ? List.of() : page.items(),
                page.count(),
                page.scannedCount(),
                page.lastKey(),
                CapacityWriter.of(request).wanted(page.consumed()));
    }

    @Override
    public void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeNumberField("Count", page.count());
        json.writeNumberField("ScannedCount", page.scannedCount());
        if (items != Items.COUNTED) {
            ItemJsonWriter.writeMember(
                    json, "Items", items == Items.ENCODED ? EncodedPage.wrap(page.items()) : page.items());
        }
        ItemJsonWriter.writeMember(json, "LastEvaluatedKey", page.lastKey());
        CapacityWriter.of(request).writeMember(json, table, page.consumed());
        json.writeEndObject();
    }
}
