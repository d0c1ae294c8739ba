package io.partita.planner.statements.inspect;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.region.RegionReplica;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.queries.ListedRows;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The rows of SHOW REPLICAS. */
final class ReplicaRows {
    private static final int MILLISECONDS = 3;

    private ReplicaRows() {}

    /** @param table null for all that the user may see */
    static RowCursor of(@Nullable String table, SqlCatalog catalog, ItemStore store) {
        List<List<@Nullable AttributeValue>> rows = new ArrayList<>();
        for (String name : table == null ? catalog.tableNames() : List.of(table)) {
            try {
                for (RegionReplica replica : store.describeKeys(name)
                                .definition()
                                .settings()
                                .replication()
                                .isGlobal()
                        ? store.regions().replicas(name)
                        : List.<RegionReplica>of()) {
                    rows.add(ShownRows.row(
                            name,
                            replica.region(),
                            replica.state().name().toLowerCase(Locale.ROOT),
                            replica.lag() == null
                                    ? null
                                    : BigDecimal.valueOf(replica.lag().toMillis(), MILLISECONDS),
                            replica.lag() == null ? null : replica.conflicts(),
                            replica.problem()));
                }
            } catch (StoreException failure) {
                if (table != null
                        || (failure.code() != ErrorCode.ACCESS_DENIED
                                && failure.code() != ErrorCode.RESOURCE_NOT_FOUND)) {
                    throw QueryException.of(failure);
                }
            }
        }
        return new ListedRows(
                List.of(
                        ShownRows.text("table_name"),
                        ShownRows.text("region"),
                        ShownRows.text("state"),
                        new ColumnDescription("lag_seconds", SqlType.NUMBER, null, null),
                        ShownRows.number("conflicts"),
                        ShownRows.text("problem")),
                rows);
    }
}
