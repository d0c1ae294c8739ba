package io.partita.jdbc.statement;

import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The attributes that the caller wants from {@code getGeneratedKeys}. */
@FunctionalInterface
public interface KeyColumns {
    KeyColumns NONE = (write, catalog) -> List.of();

    /** Frameworks ask for this with every statement, so writes that may have any number of items return nothing. */
    KeyColumns PRIMARY_KEY = (write, catalog) ->
            write instanceof WritePlan.Put || write.returned() != null ? identityAndKey(write.table()) : List.of();

    /** The attributes of a write; empty if it is to return none. */
    List<String> attributes(WritePlan write, SqlCatalog catalog) throws SQLException;

    /** By a constant of {@link Statement}. */
    static KeyColumns of(int flag) throws SQLException {
        return switch (flag) {
            case Statement.RETURN_GENERATED_KEYS -> PRIMARY_KEY;
            case Statement.NO_GENERATED_KEYS -> NONE;
            default ->
                throw SqlErrors.of(SqlState.INVALID_VALUE, flag + " does not say whether to return generated keys");
        };
    }

    /** By names, which match as in a statement: exactly if they are quoted, and else also without case. */
    static KeyColumns of(@Nullable String @Nullable [] names) throws SQLException {
        List<String> checked = new ArrayList<>();
        for (String name : names == null ? new String[0] : names) {
            if (name == null || name.isEmpty()) {
                throw SqlErrors.of(SqlState.INVALID_VALUE, "generated key " + (checked.size() + 1) + " has no name");
            }
            checked.add(name);
        }
        return (write, catalog) ->
                checked.stream().map(name -> attribute(name, write.table())).toList();
    }

    /** By the positions that {@code getColumns} lists. */
    static KeyColumns of(int @Nullable [] positions) {
        int[] kept = positions == null ? new int[0] : positions.clone();
        return (write, catalog) -> {
            SqlTable table = write.table();
            boolean isSampled = Arrays.stream(kept)
                    .anyMatch(position -> position > table.columns().size());
            List<Column> columns = (isSampled ? catalog.samples().describe(table) : table).columns();
            List<String> names = new ArrayList<>();
            for (int position : kept) {
                if (position < 1 || position > columns.size()) {
                    throw SqlErrors.of(
                            SqlState.NO_SUCH_INDEX,
                            "table \"" + table.name() + "\" has no column " + position + "; there are "
                                    + columns.size());
                }
                names.add(columns.get(position - 1).name());
            }
            return names;
        };
    }

    /** Callers read the generated number from the first column. */
    private static List<String> identityAndKey(SqlTable table) {
        return Stream.concat(
                        Stream.ofNullable(IdentityColumn.of(table.definition())).map(IdentityColumn::name),
                        table.primaryKey().stream())
                .distinct()
                .toList();
    }

    private static String attribute(String name, SqlTable table) {
        if (name.length() > 2 && name.startsWith("\"") && name.endsWith("\"")) {
            return name.substring(1, name.length() - 1).replace("\"\"", "\"");
        }
        List<String> matches = table.columns().stream()
                .map(Column::name)
                .filter(name::equalsIgnoreCase)
                .toList();
        return matches.size() == 1 ? matches.get(0) : name;
    }
}
