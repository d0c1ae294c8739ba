package io.partita.engine.remote.table;

import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.value.WireValues;
import java.util.Map;

/** Asks a Partita server about its sessions. */
public final class RemoteActivity {
    private RemoteActivity() {}

    public static ActivityReport of(Nodes nodes, EndpointProbe probe, ActivityRequest asked) {
        if (!probe.isPartita()) {
            throw new StoreException(ErrorCode.NOT_SUPPORTED, "The endpoint has no sessions");
        }
        Item parameters = Item.of(Map.of("request", AttributeValue.of(asked.encode())));
        return OwnOperations.askWith(
                nodes, "SurveySessions", request -> request.key(WireValues.of(parameters)), ActivityReport::decode);
    }
}
