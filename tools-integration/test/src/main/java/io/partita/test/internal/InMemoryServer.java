package io.partita.test.internal;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.image.DatabaseImage;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.partitions.embedded.EmbeddedOptions;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import io.partita.test.ServerControl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The engine in memory behind the protocol. Only reflection creates it. */
public final class InMemoryServer implements ServerControl {
    /** The histories of Flyway and Liquibase describe the tables, so they stay as long as the tables do. */
    private static final Pattern MIGRATIONS = Pattern.compile("(?i).*(flyway_schema_history|databasechangelog(lock)?)");

    private final ItemStore store = EmbeddedItemStoreProvider.open(new StoreLocation.Memory(), EmbeddedOptions.DEFAULT);
    private final PartitaServer server;
    private @Nullable DatabaseImage saved;

    public InMemoryServer() throws IOException {
        try {
            server = PartitaServer.open(
                    store,
                    ServerOptions.of(
                            new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0),
                            Authentication.NONE));
        } catch (IOException | RuntimeException failure) {
            store.close();
            throw failure;
        }
    }

    @Override
    public int port() {
        return server.address().getPort();
    }

    @Override
    public void reset() {
        store.listTables().forEach(table -> DatabaseImage.discard(store, table));
        store.backups().list(null).forEach(backup -> store.backups().delete(backup.id()));
    }

    @Override
    public void deleteRows() {
        for (String table : store.listTables()) {
            if (!SystemTable.holdsDefinitions(table)
                    && !MIGRATIONS.matcher(table).matches()) {
                deleteItems(store.definition(table));
            }
        }
    }

    @Override
    public void save() {
        saved = DatabaseImage.of(store, any -> true);
    }

    @Override
    public void restore() {
        if (saved == null) {
            throw new IllegalStateException("the test server has no saved state; call save() first");
        }
        saved.writeTo(store);
    }

    /** The store truncates no table that has a stream. */
    private void deleteItems(TableDefinition table) {
        ScanRequest firstPage = new ScanRequest(table.name(), null, 0, 1, ReadOptions.DEFAULT.withConsistent(true));
        for (Page page = store.scan(firstPage); !page.items().isEmpty(); page = store.scan(firstPage)) {
            for (Item item : page.items()) {
                store.write(new WriteRequest.Delete(table.name(), table.key().keyOf(item), WriteOptions.DEFAULT));
            }
        }
    }

    @Override
    public void stop() {
        try (store) {
            server.close();
        }
    }
}
