package io.partita.engine.remote.item;

import io.partita.engine.api.request.Snapshot;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.probe.EndpointProbe;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.protocols.jsoncore.JsonWriter;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/**
 * How many items there are, as a Partita server keeps it: {@code Partita_20261101.CountItems}, with {@code {"TableName": "t",
 * "IndexName": "i", "ConsistentRead": false}}; it answers as DescribeTable does, with nothing but ItemCount. Others only tell what they
 * counted hours ago. Safe to share between threads.
 */
public final class ExactCounts {

    private final Nodes nodes;
    private final EndpointProbe probe;

    public ExactCounts(Nodes nodes, EndpointProbe probe) {
        this.nodes = nodes;
        this.probe = probe;
    }

    /** The number of items of a table or index, if the endpoint keeps it; in a snapshot unless that is null. */
    public OptionalLong count(String table, @Nullable String index, boolean consistent, @Nullable Snapshot snapshot) {
        if (!probe.isPartita()) {
            return OptionalLong.empty();
        }
        byte[] body = body(table, index, consistent);
        TableDescription counted = nodes.call(
                        CallEffect.READ,
                        table,
                        client -> client.describeTable(request -> request.tableName(table)
                                .overrideConfiguration(
                                        OtherTarget.own("CountItems", body).andThen(OtherTarget.in(snapshot)))))
                .table();
        Long items = counted == null ? null : counted.itemCount();
        return items == null ? OptionalLong.empty() : OptionalLong.of(items);
    }

    private static byte[] body(String table, @Nullable String index, boolean consistent) {
        JsonWriter json = JsonWriter.create();
        json.writeStartObject();
        json.writeFieldName("TableName").writeValue(table);
        if (index != null) {
            json.writeFieldName("IndexName").writeValue(index);
        }
        json.writeFieldName("ConsistentRead").writeValue(consistent);
        return json.writeEndObject().getBytes();
    }
}
