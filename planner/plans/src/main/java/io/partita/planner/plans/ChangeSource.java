package io.partita.planner.plans;

import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The records of the latest stream of a table, as tuples of {@link #COLUMNS}.
 *
 * @param since a constant scalar; null for all records, or with {@code follows} for those from now on
 * @param follows whether it waits for further changes until the stream or the statement ends
 */
public record ChangeSource(SqlTable table, @Nullable Scalar since, boolean follows) {
    public static final List<ColumnDescription> COLUMNS = List.of(
            column("kind", SqlType.STRING),
            column("time", SqlType.TIMESTAMP),
            column("keys", SqlType.MAP),
            column("old", SqlType.MAP),
            column("new", SqlType.MAP),
            column("expired", SqlType.BOOLEAN),
            column("sequence", SqlType.STRING));

    /** The {@link #COLUMNS}, with what their maps hold. */
    public List<ColumnDescription> columns() {
        return COLUMNS.stream()
                .map(column -> column.type() == SqlType.MAP
                        ? column.withMembers(new ColumnDescription.Members(
                                table.name(), column.label().equals("keys")))
                        : column)
                .toList();
    }

    private static ColumnDescription column(String label, SqlType type) {
        return new ColumnDescription(label, type, null, null);
    }
}
