package io.partita.planner.queries.access;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ReadThroughStore;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.scope.PrefixedStore;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.values.error.QueryException;

/**
 * Creates tables only while their database exists. DROP DATABASE cannot end a connection that has no session in a server, and the next database
 * of that name would inherit its tables. Safe for any number of threads.
 */
public final class DatabaseStore extends ReadThroughStore {
    private final Databases databases;

    private DatabaseStore(ItemStore store, Databases databases) {
        super(store);
        this.databases = databases;
    }

    /** The tables of a store that have a prefix, which may end with that of a database. */
    public static ItemStore of(ItemStore whole, String prefix) {
        Databases databases = Databases.of(whole, prefix);
        ItemStore own = PrefixedStore.of(whole, prefix);
        return databases.current().equals(Databases.DEFAULT) ? own : new DatabaseStore(own, databases);
    }

    /** Fails with 3D000 if the caller's database has been dropped. The default database costs no request. */
    public static void requireCurrent(Databases databases) {
        try {
            if (!databases.exists(databases.current())) {
                throw QueryException.unknownDatabase(databases.current());
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /** The second look covers a drop that ends while the table is being created. */
    @Override
    public TableDescription createTable(TableDefinition definition) {
        if (databases.exists(databases.current())) {
            TableDescription created = super.createTable(definition);
            if (databases.exists(databases.current())) {
                return created;
            }
            discard(definition.name());
        }
        throw gone();
    }

    /** A drop does not see the forks of new tables. If it ends during their commit, it counts as the later one. */
    @Override
    public Consumed commit(TransactWriteRequest request) {
        Publication publication = request.publication();
        if (publication != null && !databases.exists(databases.current())) {
            throw gone();
        }
        Consumed consumed = super.commit(request);
        try {
            if (publication != null && !databases.exists(databases.current())) {
                publication.names().forEach(this::discard);
            }
        } catch (StoreException unreachable) {
            // The commit has happened, so it must not fail.
        }
        return consumed;
    }

    private StoreException gone() {
        QueryException gone = QueryException.unknownDatabase(databases.current());
        return new StoreException(ErrorCode.VALIDATION, gone.getMessage(), gone);
    }

    private void discard(String table) {
        try {
            deleteTable(table);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
        }
    }
}
