package io.partita.planner.catalog;

import io.partita.engine.api.lease.Leases;
import io.partita.engine.api.scope.Databases;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.session.SessionOptions;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What the catalog needs from the layers above it for tables with rules, and for views. */
public interface TableUpkeep {
    /** For a catalog that meets no such table. */
    TableUpkeep NONE = new TableUpkeep() {
        @Override
        public RowRules bind(SqlTable table) {
            return RowRules.NONE;
        }

        @Override
        public void settle(String table, TableIntent intent, SessionOptions options) {}

        @Override
        public Leases<String> leases() {
            return new Leases<>(() -> 0);
        }

        @Override
        public UUID randomUuid() {
            throw new IllegalStateException("this catalog has no source of randomness");
        }

        @Override
        public List<Column> columns(View view, SqlCatalog catalog) {
            throw new IllegalStateException("this catalog has no binder");
        }

        @Override
        public List<String> primaryKey(View view, SqlCatalog catalog) {
            throw new IllegalStateException("this catalog has no binder");
        }

        @Override
        public Set<SchemaObject> uses(View view, SqlCatalog catalog) {
            throw new IllegalStateException("this catalog has no binder");
        }

        @Override
        public @Nullable String sequenceOf(SqlTable table, String column) {
            return null;
        }
    };

    RowRules bind(SqlTable table);

    /**
     * Waits for the change that a table is under, or finishes it if its owner is gone. For a writer it also rebuilds missing guards.
     *
     * @throws io.partita.planner.values.error.QueryException LOCK_NOT_AVAILABLE after the lock time-out
     */
    void settle(String table, TableIntent intent, SessionOptions options);

    Leases<String> leases();

    UUID randomUuid();

    List<Column> columns(View view, SqlCatalog catalog);

    List<String> primaryKey(View view, SqlCatalog catalog);

    /** The tables, views, types and sequences that a view uses, also through other views. */
    Set<SchemaObject> uses(View view, SqlCatalog catalog);

    /** The sequence that a column owns, or null. */
    @Nullable
    String sequenceOf(SqlTable table, String column);

    /** Null if the store of the catalog is that of the default database. */
    default @Nullable Databases databases() {
        return null;
    }
}
