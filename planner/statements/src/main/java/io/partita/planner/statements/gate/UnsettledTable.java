package io.partita.planner.statements.gate;

import io.partita.planner.catalog.table.SqlTable;

/** Ends an attempt that has met a table under a change, or one without its guards. */
final class UnsettledTable extends RuntimeException {

    private static final long serialVersionUID = 1L;

    final transient GateCatalog catalog;
    final transient SqlTable table;

    UnsettledTable(GateCatalog catalog, SqlTable table) {
        super(table.name(), null, false, false);
        this.catalog = catalog;
        this.table = table;
    }
}
