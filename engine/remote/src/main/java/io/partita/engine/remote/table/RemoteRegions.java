package io.partita.engine.remote.table;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.region.RegionReplica;
import io.partita.engine.api.region.Regions;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.value.EngineValues;
import io.partita.engine.remote.value.WireValues;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The global tables at an endpoint. Only a Partita server reports lag and conflicts. Safe to share between threads. */
public final class RemoteRegions implements Regions {
    private static final String MESSAGE = "message";

    private final Nodes nodes;
    private final EndpointProbe probe;

    public RemoteRegions(Nodes nodes, EndpointProbe probe) {
        this.nodes = nodes;
        this.probe = probe;
    }

    @Override
    public List<RegionReplica> replicas(String table) {
        try {
            if (probe.isPartita()) {
                return OwnOperations.ask(nodes, "DescribeReplicas", table, RegionReplica::decode);
            }
        } catch (StoreException failure) {
            // A server that was started without a region refuses the question.
            if (failure.code() != ErrorCode.NOT_SUPPORTED) {
                throw failure;
            }
        }
        return RemoteTableControl.describe(nodes, table).replicas().stream()
                .map(Descriptions::replica)
                .sorted(Comparator.comparing(RegionReplica::region))
                .toList();
    }

    /** It counts as a read, because a message may be sent again. */
    @Override
    public byte[] exchange(String table, byte[] message) {
        Item request = Item.of(Map.of(MESSAGE, AttributeValue.of(message)));
        Item reply = EngineValues.item(nodes.call(
                        CallEffect.READ,
                        client -> client.putItem(put -> put.tableName(table)
                                .item(WireValues.of(request))
                                .overrideConfiguration(OtherTarget.own("Replicate"))))
                .attributes());
        if (reply.get(MESSAGE) instanceof AttributeValue.BinaryValue bytes) {
            return bytes.bytes();
        }
        throw new StoreException(ErrorCode.NOT_SUPPORTED, "The endpoint is no Partita server with regions");
    }
}
