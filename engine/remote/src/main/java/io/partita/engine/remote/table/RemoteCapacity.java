package io.partita.engine.remote.table;

import io.partita.engine.api.billing.CapacityEncoding;
import io.partita.engine.api.capacity.Capacity;
import io.partita.engine.api.capacity.CapacityReport;
import io.partita.engine.api.capacity.CapacitySettings;
import io.partita.engine.api.capacity.HotKey;
import io.partita.engine.api.capacity.NodeReport;
import io.partita.engine.api.capacity.PartitionUse;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.value.WireValues;
import java.util.List;
import java.util.Map;

/** The capacity of the tables at an endpoint. Only a Partita server reports its use, and scales by itself. Safe to share between threads. */
public final class RemoteCapacity implements Capacity {
    private final Nodes nodes;
    private final EndpointProbe probe;

    public RemoteCapacity(Nodes nodes, EndpointProbe probe) {
        this.nodes = nodes;
        this.probe = probe;
    }

    @Override
    public CapacityReport describe(String table) {
        if (probe.isPartita()) {
            return OwnOperations.ask(nodes, "DescribeCapacity", table, CapacityEncoding::report);
        }

        var wire = nodes.call(CallEffect.READ, client -> client.describeTable(request -> request.tableName(table)))
                .table();
        return new CapacityReport(
                CapacitySettings.NONE.withMaxima(CapacityMembers.maxima(wire)).withWarm(CapacityMembers.warm(wire)),
                Map.of());
    }

    @Override
    public List<HotKey> hotKeys(String table) {
        requirePartita("reports no hot keys; at Amazon, use CloudWatch Contributor Insights");
        return OwnOperations.ask(nodes, "DescribeHotKeys", table, CapacityEncoding::hotKeys);
    }

    @Override
    public List<PartitionUse> partitions(String table) {
        requirePartita("does not show its partitions");
        return OwnOperations.ask(nodes, "DescribePartitions", table, CapacityEncoding::partitions);
    }

    @Override
    public List<NodeReport> nodes() {
        requirePartita("does not show its nodes");
        return OwnOperations.ask(nodes, "DescribeNodes", null, CapacityEncoding::nodes);
    }

    /** @throws StoreException NOT_SUPPORTED */
    void requireScaling() {
        requirePartita("takes no auto scaling from the driver; at Amazon, use Application Auto Scaling");
    }

    void scale(TableUpdate.Scale scale) {
        requireScaling();
        Item item = Item.of(
                ((AttributeValue.MapValue) CapacityEncoding.encode(scale.dimension(), scale.target())).entries());
        nodes.call(
                CallEffect.WRITE,
                client -> client.putItem(request -> request.tableName(scale.table())
                        .item(WireValues.of(item))
                        .overrideConfiguration(OtherTarget.own("ScaleTable"))));
    }

    private void requirePartita(String lack) {
        if (!probe.isPartita()) {
            throw new StoreException(ErrorCode.NOT_SUPPORTED, probe.get().endpoint() + " " + lack);
        }
    }
}
