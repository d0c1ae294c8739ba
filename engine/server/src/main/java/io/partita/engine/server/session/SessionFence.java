package io.partita.engine.server.session;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.session.InProcessEndpoint;
import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.TableDescription;
import java.util.function.Supplier;

/** The fence that a request would give the description of a table. A session needs it, because another client may take over its change. */
record SessionFence(InProcessEndpoint.StoreProvider stores, ItemStore store, String table, long version)
        implements Fence {
    /** Adds a fence to what the store itself has described. */
    static TableDescription addedTo(TableDescription table, InProcessEndpoint.StoreProvider stores, ItemStore store) {
        TableDescription.SchemaStatus status = table.schemaStatus();
        return new TableDescription(
                table.definition(),
                table.status(),
                table.version(),
                table.created(),
                table.size(),
                table.indexes(),
                new TableDescription.SchemaStatus(
                        status.version(),
                        status.guardsWrites(),
                        status.fault(),
                        new SessionFence(stores, store, table.name(), status.version())));
    }

    @Override
    public <T> T around(Supplier<T> calls) {
        return stores.behindFence(version + " " + table, calls);
    }

    @Override
    public void check() {
        if (store.describeTable(table).schemaStatus().version() != version) {
            throw StoreException.schemaChanged(table);
        }
    }
}
