package io.partita.planner.model.catalog;

import io.partita.parser.syntax.Position;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A view as the store keeps it.
 *
 * @param columns their names; empty if they are those of the query
 * @param query its text
 * @param tables that the query read when the view was made, through other views too
 * @param fault why it cannot be read since a table has changed, or null
 * @param successor null unless a change of a table is under way, has failed or was interrupted
 */
public record View(
        String name,
        NameCase nameCase,
        List<String> columns,
        String query,
        List<String> tables,
        Instant madeAt,
        @Nullable String fault,
        @Nullable ViewSuccessor successor)
        implements Named {

    public View {
        columns = List.copyOf(columns);
        tables = List.copyOf(tables);
    }

    /** A view as CREATE VIEW makes it. */
    public View(
            String name, NameCase nameCase, List<String> columns, String query, List<String> tables, Instant madeAt) {
        this(name, nameCase, columns, query, tables, madeAt, null, null);
    }

    /** The CREATE VIEW statement, without a semicolon. */
    public String statement() {
        String names = columns.isEmpty()
                ? ""
                : columns.stream().map(DefinitionText::name).collect(Collectors.joining(", ", " (", ")"));
        return "CREATE VIEW " + DefinitionText.name(name, nameCase) + names + " AS " + query;
    }

    /** The same, made at another time. */
    public View madeAt(Instant time) {
        return new View(name, nameCase, columns, query, tables, time, fault, successor);
    }

    /** The view after it has followed a change of a table. */
    public View rewritten(String newQuery, List<String> newTables, @Nullable String newFault) {
        return new View(name, nameCase, columns, newQuery, newTables, madeAt, newFault, null);
    }

    public View withSuccessor(@Nullable ViewSuccessor other) {
        return new View(name, nameCase, columns, query, tables, madeAt, fault, other);
    }

    /** Why it cannot stand where only a table can. */
    public QueryException isNoTable(Position position) {
        String of = tables.stream().map(table -> "\"" + table + "\"").collect(Collectors.joining(" and "));
        return new QueryException(
                QueryErrorCode.WRONG_OBJECT,
                "\"" + name + "\" is a view" + (of.isEmpty() ? "" : " of " + of)
                        + ", which can be read only, and dropped by DROP VIEW"
                        + (of.isEmpty() ? "" : "; name the table itself here"),
                position);
    }
}
