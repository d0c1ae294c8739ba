package io.partita.engine.remote.item;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.table.KnownKeys;
import io.partita.engine.remote.value.KeyNames;

/**
 * The items whose conditions failed, where an endpoint ignores that they were asked for: they are read. Such an item may be
 * a later one than that which failed the condition, as it always may be by the time that somebody looks at it. Safe to
 * share between threads.
 */
public final class FailedConditions {
    private final RemoteItemReads reads;
    private final KnownKeys knownKeys;
    private final EndpointProbe probe;

    public FailedConditions(RemoteItemReads reads, KnownKeys knownKeys, EndpointProbe probe) {
        this.reads = reads;
        this.knownKeys = knownKeys;
        this.probe = probe;
    }

    /** The failure of a write that asked for the item: with it if it is there, whatever the endpoint shows. */
    StoreException withItem(WriteRequest request, StoreException failure) {
        if (failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED
                || failure.item() != null
                || probe.showsItemsOfFailures()) {
            return failure;
        }
        GetRequest read = new GetRequest(request.table(), key(request), Projection.ALL, true);
        return StoreException.conditionFailed(reads.get(read).item());
    }

    private PrimaryKey key(WriteRequest request) {
        if (request instanceof WriteRequest.Put put) {
            return knownKeys.call(put.table(), shape -> KeyNames.in(shape.key(), put.item()));
        }
        return request instanceof WriteRequest.Delete delete ? delete.key() : ((WriteRequest.UpdateItem) request).key();
    }
}
