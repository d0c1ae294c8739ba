package io.partita.planner.catalog.table;

import io.partita.engine.api.table.TableDefinition;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.SessionOptions;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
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
 * @param unconfirmed none as soon as a client has compared them with the tables after the view was stored
 * @param encoded the query as an older release has stored it; null if it is stored as this release would
 */
public record View(
        String name,
        NameCase nameCase,
        List<String> columns,
        String query,
        List<String> tables,
        Instant madeAt,
        @Nullable String fault,
        @Nullable ViewSuccessor successor,
        BoundNames unconfirmed,
        @Nullable String encoded)
        implements Named {

    /** Ends the text of a view that refuses to write rows which it would not show. */
    public static final String CHECK_OPTION = " WITH CHECK OPTION";

    /** Ends the text of a view whose rows are in the table of its name. Such a view is not found by its name. */
    private static final String MATERIALIZED = " /* materialized */";

    public View {
        columns = List.copyOf(columns);
        tables = List.copyOf(tables);
    }

    /** A view as CREATE VIEW makes it. */
    public View(
            String name, NameCase nameCase, List<String> columns, String query, List<String> tables, Instant madeAt) {
        this(name, nameCase, columns, query, tables, madeAt, null, null, BoundNames.NONE, null);
    }

    /** The text that a view keeps of a query. It begins with the marks of its rules and its dialect. */
    public static String text(String query, SessionOptions.Dialect dialect, boolean hasDocumentRules) {
        return (hasDocumentRules ? RuleText.DOCUMENT_RULES_MARK : "")
                + (dialect == SessionOptions.Dialect.POSTGRESQL ? RuleText.POSTGRESQL_MARK : "")
                + query;
    }

    /** The dialect of the query at an offset of a statement. It is that of the session, unless the statement is one that {@link #statement} has printed. */
    public static SessionOptions.Dialect dialectAt(String statement, int offset, SessionOptions.Dialect session) {
        return statement.startsWith(RuleText.POSTGRESQL_MARK, offset - RuleText.POSTGRESQL_MARK.length())
                ? SessionOptions.Dialect.POSTGRESQL
                : statement.startsWith(RuleText.SQL_MARK, offset - RuleText.SQL_MARK.length())
                        ? SessionOptions.Dialect.SQL
                        : session;
    }

    /** The dialect in which its query was written, and is read by every session. */
    public SessionOptions.Dialect dialect() {
        return query.startsWith(
                        RuleText.POSTGRESQL_MARK, hasDocumentRules() ? RuleText.DOCUMENT_RULES_MARK.length() : 0)
                ? SessionOptions.Dialect.POSTGRESQL
                : SessionOptions.Dialect.SQL;
    }

    /** Whether SQL tables follow the rules of documents in its query, as they did in the release that stored it. */
    public boolean hasDocumentRules() {
        return query.startsWith(RuleText.DOCUMENT_RULES_MARK);
    }

    /** Its query without marks. */
    public String writtenQuery() {
        return withoutOption().substring(text("", dialect(), hasDocumentRules()).length());
    }

    public boolean checksWrites() {
        return query.endsWith(CHECK_OPTION);
    }

    public boolean isMaterialized() {
        return query.endsWith(MATERIALIZED);
    }

    /** This view as the query of a materialized view with these names. */
    public View materializedAs(String newName, NameCase newCase, List<String> newColumns) {
        return new View(newName, newCase, newColumns, withoutOption() + MATERIALIZED, tables, madeAt);
    }

    public String withoutOption() {
        String option = checksWrites() ? CHECK_OPTION : isMaterialized() ? MATERIALIZED : "";
        return query.substring(0, query.length() - option.length());
    }

    /** The CREATE VIEW statement, without a semicolon. */
    public String statement() {
        return statement(SessionOptions.Dialect.SQL);
    }

    /** The same for a session in a dialect. */
    public String statement(SessionOptions.Dialect session) {
        int marks = hasDocumentRules() ? RuleText.DOCUMENT_RULES_MARK.length() : 0;
        String own = isMaterialized() ? withoutOption() : query;
        String text = session == SessionOptions.Dialect.POSTGRESQL && dialect() != session
                ? own.substring(0, marks) + RuleText.SQL_MARK + own.substring(marks)
                : own;
        String names = columns.isEmpty()
                ? ""
                : columns.stream()
                        .map(column -> RuleText.ofName(
                                column, session == SessionOptions.Dialect.POSTGRESQL ? session : dialect()))
                        .collect(Collectors.joining(", ", " (", ")"));
        return (isMaterialized() ? "CREATE MATERIALIZED VIEW " : "CREATE VIEW ") + DefinitionText.name(name, nameCase)
                + names + " AS " + text;
    }

    /** The view as it is first stored. */
    public View created(Instant time, BoundNames names) {
        return new View(name, nameCase, columns, query, tables, time, fault, successor, names, encoded);
    }

    /** The view after its unconfirmed names have been compared with the tables. It has a fault if they differ. */
    public View confirmed(Function<String, TableDefinition> describe) {
        return unconfirmed.equals(BoundNames.NONE)
                ? this
                : rewritten(
                        query,
                        tables,
                        unconfirmed.areKept(describe)
                                ? null
                                : "another client altered one of its tables while it was created");
    }

    /** The view after it has followed a change of a table. */
    public View rewritten(String newQuery, List<String> newTables, @Nullable String newFault) {
        return new View(
                name,
                nameCase,
                columns,
                newQuery,
                newTables,
                madeAt,
                newFault,
                null,
                BoundNames.NONE,
                newQuery.equals(query) ? encoded : null);
    }

    public View withSuccessor(@Nullable ViewSuccessor other) {
        return new View(name, nameCase, columns, query, tables, madeAt, fault, other, unconfirmed, encoded);
    }

    /** How a message names it. */
    public String words() {
        return (isMaterialized() ? "the materialized view \"" : "the view \"") + name + '"';
    }

    /** Why it cannot stand where only a table can. */
    public QueryException isNoTable(Position position) {
        String of = tables.stream().map(table -> "\"" + table + "\"").collect(Collectors.joining(" and "));
        return new QueryException(
                QueryErrorCode.WRONG_OBJECT,
                "\"" + name + "\" is a view" + (of.isEmpty() ? "" : " of " + of)
                        + ", which this statement does not take; DROP VIEW drops it"
                        + (of.isEmpty()
                                ? ""
                                : ". DELETE with its condition removes only its rows, while a statement on a table affects all"),
                position);
    }
}
