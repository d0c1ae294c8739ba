package io.partita.jdbc;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.image.DatabaseImage;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.open.StoreTarget;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.sql.SQLException;

/** The saved state of a database in memory. */
record SavedMemory(ItemStore store, DatabaseImage image) implements PartitaConnection.SavedDatabase {
    static SavedMemory of(SessionConnection connection) throws SQLException {
        connection.requireOpen();
        StoreTarget target = connection.url().target();
        if (!(target instanceof StoreTarget.NamedMemory || target instanceof StoreTarget.PrivateMemory)) {
            throw SqlErrors.of(
                    new QueryException(
                            QueryErrorCode.NOT_SUPPORTED,
                            "only a database of jdbc:partita:mem: can be saved and restored; elsewhere, give each test a copy by CREATE DATABASE … TEMPLATE"));
        }
        ItemStore store = connection.engine().catalog().databases().root();
        try {
            return new SavedMemory(store, DatabaseImage.of(store));
        } catch (StoreException failure) {
            throw SqlErrors.of(failure);
        }
    }

    @Override
    public void restore() throws SQLException {
        try {
            image.writeTo(store);
        } catch (StoreException failure) {
            throw SqlErrors.of(failure);
        }
    }
}
