package io.partita.planner.writes.constraint;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.type.SqlType;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks the columns of a table with {@code constraints = 'always'} for the protocol and PartiQL. SQL converts a value to the type of its
 * column, but these store it as it comes, so it has to have that type.
 */
final class StoredColumns {

    private StoredColumns() {}

    /**
     * Checks the written columns of a row. The message shows no value.
     *
     * @throws QueryException if one does not fit
     */
    static void check(SqlTable table, Item row, Predicate<String> isWritten, Arguments arguments) {
        ColumnRules rules = ColumnRules.of(table.definition());
        for (ColumnDefinition column : table.definition().columns()) {
            ColumnRule rule = rules.of(column.name());
            QueryErrorCode fault =
                    isWritten.test(column.name()) ? fault(rule, row.get(column.name()), arguments) : null;
            if (fault != null) {
                String declaration = column.name() + " " + column.typeName() + (rule.isRequired() ? " NOT NULL" : "");
                throw new QueryException(
                                fault,
                                "the write does not fit the column " + declaration + " of table \"" + table.name()
                                        + "\", which has constraints = 'always'")
                        .breaking(declaration, table.name());
            }
        }
    }

    private static @Nullable QueryErrorCode fault(
            ColumnRule column, @Nullable AttributeValue value, Arguments arguments) {
        if (!Truth.isKnown(value)) {
            return column.isRequired() ? QueryErrorCode.NULL_KEY : null;
        }
        try {
            return (column.type() == SqlType.JSON
                            || column.assign(value, arguments).type() == value.type())
                    ? null
                    : QueryErrorCode.TYPE_MISMATCH;
        } catch (QueryException unfit) {
            return unfit.code();
        }
    }
}
