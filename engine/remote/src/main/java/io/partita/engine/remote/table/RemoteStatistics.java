package io.partita.engine.remote.table;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.statistics.StatisticsRequest;
import io.partita.engine.api.statistics.TableStatistics;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.value.WireValues;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Asks a Partita server for the statistics of a table. */
final class RemoteStatistics {
    private RemoteStatistics() {}

    static @Nullable TableStatistics of(Nodes nodes, EndpointProbe probe, StatisticsRequest asked) {
        if (!probe.isPartita()) {
            throw new StoreException(ErrorCode.NOT_SUPPORTED, "The endpoint keeps no statistics");
        }
        Item parameters = Item.of(Map.of(
                "known",
                AttributeValue.of(asked.known() == null ? 0 : asked.known().takenAt()),
                "renews",
                AttributeValue.of(asked.renews())));
        return OwnOperations.askWith(
                nodes,
                "DescribeStatistics",
                request -> request.tableName(asked.table()).key(WireValues.of(parameters)),
                answer -> {
                    if (answer.has("denied")) {
                        throw new StoreException(ErrorCode.ACCESS_DENIED, answer.text("denied"));
                    }
                    return answer.entries().get("sample") instanceof AttributeValue.BinaryValue sample
                            ? TableStatistics.decode(sample.bytes())
                            : answer.has("unchanged") ? asked.known() : null;
                });
    }
}
