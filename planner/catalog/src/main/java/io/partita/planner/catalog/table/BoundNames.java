package io.partita.planner.catalog.table;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableDefinition;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The tables that a new view was bound to, each with the names that its declared columns had then. */
public record BoundNames(Map<String, List<String>> tables) {
    public static final BoundNames NONE = new BoundNames(Map.of());

    public BoundNames {
        tables = Map.copyOf(tables);
    }

    public static BoundNames of(Collection<SqlTable> tables) {
        return new BoundNames(tables.stream()
                .collect(Collectors.toMap(
                        SqlTable::name, table -> columns(table.definition()), (first, second) -> first)));
    }

    /**
     * Whether each table still has its name, and those columns in their places.
     *
     * @param describe fails as the store does if there is no such table
     */
    public boolean areKept(Function<String, TableDefinition> describe) {
        try {
            return tables.keySet().stream()
                    .allMatch(name -> Collections.indexOfSubList(columns(describe.apply(name)), tables.get(name)) == 0);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                return false;
            }
            throw failure;
        }
    }

    private static List<String> columns(TableDefinition table) {
        return table.columns().stream().map(ColumnDefinition::name).toList();
    }
}
