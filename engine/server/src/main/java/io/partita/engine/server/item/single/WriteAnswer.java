package io.partita.engine.server.item.single;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.answer.CompactAnswer;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.item.request.CapacityWriter;
import io.partita.engine.server.item.request.CollectionMetricsWriter;
import io.partita.engine.server.wire.ItemJsonWriter;
import io.partita.engine.server.wire.Parameters;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a write of one item.
 *
 * @param item attributes of the item, its key among them
 */
record WriteAnswer(Parameters request, TableDefinition table, Map<String, AttributeValue> item, WriteResponse response)
        implements Answer {

    @Override
    public @Nullable Page compact() {
        return CollectionMetricsWriter.isWanted(request)
                ? null
                : CompactAnswer.pageOf(
                        response.attributes(), CapacityWriter.of(request).wanted(response.consumed()));
    }

    @Override
    public void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        ItemJsonWriter.writeMember(json, "Attributes", response.attributes());
        CapacityWriter.of(request).writeMember(json, table, response.consumed());
        if (response.collectionBytes() != WriteResponse.NO_COLLECTION && CollectionMetricsWriter.isWanted(request)) {
            json.writeFieldName("ItemCollectionMetrics");
            CollectionMetricsWriter.write(json, table, item, response);
        }
        json.writeEndObject();
    }
}
