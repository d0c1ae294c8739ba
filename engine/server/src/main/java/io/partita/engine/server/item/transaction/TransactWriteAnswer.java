package io.partita.engine.server.item.transaction;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.item.request.CapacityWriter;
import io.partita.engine.server.item.request.CollectionMetricsWriter;
import io.partita.engine.server.wire.Parameters;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The answer to TransactWriteItems.
 *
 * @param writes in the order of the request
 * @param tables the table of each
 */
record TransactWriteAnswer(
        Parameters request, List<TransactedWrite> writes, List<TableDefinition> tables, TransactWriteResponse response)
        implements Answer {
    @Override
    public void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        if (CollectionMetricsWriter.isWanted(request)) {
            writeMetrics(json);
        }
        Map<TableDefinition, Consumed> consumed = new LinkedHashMap<>();
        for (int i = 0; i < writes.size(); i++) {
            consumed.merge(tables.get(i), response.writes().get(i).consumed(), Consumed::plus);
        }
        CapacityWriter.ofTransaction(request)
                .writeMember(json, consumed.entrySet(), Map.Entry::getKey, Map.Entry::getValue);
        json.writeEndObject();
    }

    private void writeMetrics(JsonGenerator json) throws IOException {
        Map<String, List<Integer>> byTable = new LinkedHashMap<>();
        for (int i = 0; i < writes.size(); i++) {
            if (response.writes().get(i).collectionBytes() != WriteResponse.NO_COLLECTION) {
                byTable.computeIfAbsent(tables.get(i).name(), table -> new ArrayList<>())
                        .add(i);
            }
        }
        json.writeObjectFieldStart("ItemCollectionMetrics");
        for (Map.Entry<String, List<Integer>> table : byTable.entrySet()) {
            json.writeArrayFieldStart(table.getKey());
            for (int write : table.getValue()) {
                CollectionMetricsWriter.write(
                        json,
                        tables.get(write),
                        writes.get(write).item(),
                        response.writes().get(write));
            }
            json.writeEndArray();
        }
        json.writeEndObject();
    }
}
