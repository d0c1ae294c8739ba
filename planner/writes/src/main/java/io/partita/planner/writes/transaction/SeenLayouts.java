package io.partita.planner.writes.transaction;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.RowLayout;
import io.partita.engine.api.table.TableDescription.SchemaStatus;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.FilledColumns;
import io.partita.planner.catalog.table.SchemaKinship;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a transaction that reads an earlier state from reading its rows by the columns of another time. The snapshot says which columns the rows
 * have. Without one, those count with which the transaction first used the table. For one statement at a time.
 */
final class SeenLayouts {
    private final Map<String, SqlTable> first = new HashMap<>();

    /**
     * Checks the table of a plan.
     *
     * @param snapshot of the transaction, or null if none is open
     * @throws QueryException that of a changed schema if a new plan would fit; otherwise that of a snapshot that is gone
     */
    void check(SqlTable planned, @Nullable Snapshot snapshot, SqlCatalog catalog) {
        SqlTable earlier = first.computeIfAbsent(planned.name(), name -> planned);
        SchemaStatus status = planned.description().schemaStatus();
        // A client that cannot read the schema record knows other columns than the store.
        Set<Long> layouts =
                snapshot != null && status.guardsWrites() && status.fault() == null ? snapshot.layouts() : null;
        if (layouts == null) {
            List<ColumnDefinition> columns = earlier.definition().columns();
            if (!fits(planned, some -> some.equals(columns) || layout(planned, some) == layout(planned, columns))) {
                throw altered(planned, snapshot == null ? ErrorCode.TRANSACTION_CONFLICT : ErrorCode.SNAPSHOT_GONE);
            }
        } else if (!isAmong(planned, layouts)) {
            throw isAmong(catalog.fresh(planned), layouts)
                    ? QueryException.of(StoreException.schemaChanged(planned.name()))
                    : altered(planned, ErrorCode.SNAPSHOT_GONE);
        }
    }

    /** Checks that a snapshot has all guards that a plan looks up. */
    static void checkGuards(SqlTable planned, Snapshot snapshot, SqlCatalog catalog) {
        Set<Long> layouts = snapshot.layouts();
        OptionalLong guards = UniqueIndexes.layoutOfGuards(planned.definition());
        if (layouts != null && !layouts.contains(guards.orElseThrow())) {
            throw QueryException.of(
                    guards.equals(UniqueIndexes.layoutOfGuards(
                                    catalog.fresh(planned).definition()))
                            ? new StoreException(
                                    ErrorCode.SNAPSHOT_GONE,
                                    "The unique constraints of the table \"" + planned.name()
                                            + "\" were changed or checked after the transaction began to read")
                            : StoreException.schemaChanged(planned.name()));
        }
    }

    private static boolean isAmong(SqlTable table, Set<Long> layouts) {
        return fits(table, columns -> layouts.contains(layout(table, columns)));
    }

    /** Whether the rows have the columns of a table, or lack only last ones that are NULL in a row that does not name them. */
    private static boolean fits(SqlTable table, Predicate<List<ColumnDefinition>> areOfRows) {
        List<ColumnDefinition> columns = table.definition().columns();
        for (int count = columns.size(); !areOfRows.test(columns.subList(0, count)); count--) {
            if (count <= FilledColumns.count(table.definition())
                    || !SchemaKinship.isNullByDefault(columns.get(count - 1))) {
                return false;
            }
        }
        return true;
    }

    private static long layout(SqlTable table, List<ColumnDefinition> columns) {
        return RowLayout.of(table.description().created(), columns);
    }

    private static QueryException altered(SqlTable table, ErrorCode code) {
        return QueryException.of(new StoreException(
                code,
                "The table \"" + table.name()
                        + "\" was created, or its columns were altered, after the transaction began to read"));
    }
}
