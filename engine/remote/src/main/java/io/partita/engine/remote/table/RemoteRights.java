package io.partita.engine.remote.table;

import io.partita.engine.api.CallerRights;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.probe.EndpointProbe;
import org.jspecify.annotations.Nullable;

/** Asks a Partita server for the rights of the caller. Other endpoints and older servers do not report them. */
final class RemoteRights {

    private RemoteRights() {}

    static CallerRights of(Nodes nodes, EndpointProbe probe, @Nullable String table) {
        try {
            return probe.isPartita()
                    ? OwnOperations.ask(nodes, "DescribeRights", table, CallerRights::decode)
                    : CallerRights.UNKNOWN;
        } catch (StoreException older) {
            if (older.code() != ErrorCode.NOT_SUPPORTED) {
                throw older;
            }
            return CallerRights.UNKNOWN;
        }
    }
}
