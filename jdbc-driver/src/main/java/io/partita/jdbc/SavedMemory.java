package io.partita.jdbc;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.image.DatabaseImage;
import io.partita.engine.api.scope.Databases;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.open.StoreTarget;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.sample.TableSamples;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.sql.SQLException;

/** The saved state of a database in memory. */
record SavedMemory(ItemStore store, TableSamples samples, DatabaseImage image)
        implements PartitaConnection.SavedDatabase {
    static SavedMemory of(SessionConnection connection) throws SQLException {
        connection.requireOpen();
        StoreTarget target = connection.url().target();
        if (!(target instanceof StoreTarget.NamedMemory || target instanceof StoreTarget.PrivateMemory)) {
            throw SqlErrors.of(
                    new QueryException(
                            QueryErrorCode.NOT_SUPPORTED,
                            "only a database of jdbc:partita:mem: can be saved and restored; elsewhere, give each test a copy by CREATE DATABASE … TEMPLATE"));
        }
        SqlCatalog catalog = connection.engine().catalog();
        ItemStore store = catalog.databases().tablesIn(catalog.databases().current());
        try {
            return new SavedMemory(store, catalog.samples(), DatabaseImage.of(store, table -> !Databases.hides(table)));
        } catch (StoreException failure) {
            throw SqlErrors.of(failure);
        }
    }

    @Override
    public void restore() throws SQLException {
        try {
            image.writeTo(store);
            boolean unused = samples.doubt(table -> true);
        } catch (StoreException failure) {
            throw SqlErrors.of(failure);
        }
    }
}
