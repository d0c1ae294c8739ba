package io.partita.engine.server.session;

import io.partita.engine.api.DirectTable;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Permissions;
import io.partita.engine.server.protocol.Authentication;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The tables that one caller may read directly. A decision holds until her policies or any definition change. Safe for any number of threads. */
final class PermittedTables {
    private final SessionEntrance.Tables tables;
    private final Map<String, TablePermit> decisions = new ConcurrentHashMap<>();

    /** The permitted table is null if the policies have to see each read. */
    private record TablePermit(
            @Nullable Permissions user,
            DirectTable resolved,
            @Nullable DirectTable permitted) {}

    PermittedTables(SessionEntrance.Tables tables) {
        this.tables = tables;
    }

    /** Returns null if the reads need requests, which then word any refusal. */
    @SuppressWarnings("ReferenceEquality") // Policies are replaced when they change.
    @Nullable
    DirectTable find(String table, SessionStore.Origin origin) {
        try {
            Authentication.Caller caller = origin.admission().caller().get();
            tables.states().checkUsable(table);
            TablePermit known = decisions.get(table);
            return known != null
                            && known.user() == caller.permission().ofUser()
                            && known.resolved().isCurrent()
                    ? known.permitted()
                    : decide(table, origin, caller);
        } catch (ServiceException refused) {
            return null;
        }
    }

    private @Nullable DirectTable decide(String table, SessionStore.Origin origin, Authentication.Caller caller) {
        DirectTable resolved = tables.store().direct(table);
        if (resolved == null) {
            return null;
        }
        DirectTable permitted = new DirectAccess(tables, caller.permission(), origin.rights()).allowsAllKeys(table)
                ? new ObservedTable(resolved, origin, caller)
                : null;
        // A new catalog outdates all decisions, so one of them stands for the others.
        if (decisions.values().stream()
                .limit(1)
                .anyMatch(decision -> !decision.resolved().isCurrent())) {
            decisions.clear();
        }
        decisions.put(table, new TablePermit(caller.permission().ofUser(), resolved, permitted));
        return permitted;
    }

    /** Logs and counts each read as its request. One that fails is repeated as a request, and counted then. */
    private record ObservedTable(DirectTable rows, SessionStore.Origin origin, Authentication.Caller caller)
            implements DirectTable {
        @Override
        public boolean isCurrent() {
            return rows.isCurrent();
        }

        @Override
        public GetResponse get(PrimaryKey key, boolean consistent) {
            long began = System.nanoTime();
            GetResponse response = rows.get(key, consistent);
            origin.observe("GetItem", caller, began, null);
            return response;
        }

        @Override
        public BatchGetResponse getEach(List<PrimaryKey> keys, boolean consistent) {
            long began = System.nanoTime();
            BatchGetResponse response = rows.getEach(keys, consistent);
            origin.observe("BatchGetItem", caller, began, null);
            return response;
        }
    }
}
