package io.partita.planner.model.column;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.model.catalog.TableTraits;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import org.jspecify.annotations.Nullable;

/**
 * The column of a table that a sequence fills. A table has at most one.
 *
 * @param follows whether the sequence goes on above the values that statements give
 */
public record IdentityColumn(String name, ColumnDefault.Identity identity, boolean follows) {

    /** That of a table, or null. */
    public static @Nullable IdentityColumn of(TableDefinition table) {
        for (ColumnDefinition column : table.columns()) {
            if (column.byDefault() instanceof ColumnDefault.Identity identity) {
                return new IdentityColumn(
                        column.name(), identity, table.tags().containsKey(TableTraits.AUTO_INCREMENT_TAG));
            }
        }
        return null;
    }

    /** The refusal of a value for a column that is GENERATED ALWAYS. */
    public QueryException takesNoValue() {
        return new QueryException(
                QueryErrorCode.INVALID_STATEMENT,
                "column \"" + name + "\" is GENERATED ALWAYS and takes no value; leave it out");
    }
}
