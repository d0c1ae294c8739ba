package io.partita.planner.statements.dump;

import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.parser.script.ScriptReader;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.text.StoredLiteral;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes a database as a script in the dialect {@code sql}. The text depends only on the definitions and the rows.
 *
 * <p>The rows are of one moment if the source reads them in one snapshot. Definitions have no snapshots, so they are read before and
 * after the rows, and the dump fails if they differ. The positions of sequences are those after the rows, so no row is ahead of its sequence.
 *
 * @param <E> the failure of a query
 */
public record DatabaseDump<E extends Exception>(
        SqlCatalog catalog, SessionOptions options, Source<E> source, Writer script) {
    /** The shell reads a script that begins with this line in that dialect. */
    private static final String FIRST_LINE = "-- dialect: sql\n";

    /** The connection that reads the rows. */
    public interface Source<E extends Exception> {
        /** Executes a query, and hands the first column of each row to the action. */
        void read(String query, ValueAction action) throws E, IOException;

        /** Reports the rows of all tables so far, and an estimate of their total. */
        void at(long rows, long total);
    }

    /** Takes the value of one row. */
    @FunctionalInterface
    public interface ValueAction {
        void accept(AttributeValue value) throws IOException;
    }

    /** Writes the script, and returns warnings about what it does not recreate. */
    public List<String> write(DumpedPart part, boolean hasRows) throws E, IOException {
        DumpedSchema schema = DumpedSchema.read(catalog, options, part, hasRows);
        if (part.isWhole()) {
            requireReadable(SystemTable.VIEWS);
            requireReadable(SystemTable.TYPES);
        }
        script.write(FIRST_LINE
                + "-- Partita dump, format 2. Load it into an empty database: partita sql DATABASE -f FILE\n");
        Map<String, String> settings =
                part.isWhole() ? catalog.databases().settings().values() : Map.of();
        writeStatements(DatabaseSettings.NAMES.stream()
                .filter(settings::containsKey)
                .map(name -> "ALTER DATABASE IF EMPTY SET " + name + " = " + literal(settings.get(name)))
                .toList());

        writeStatements(schema.beforeRows());
        if (hasRows) {
            writeRows(schema.tables());
        }
        DumpedSchema afterwards = DumpedSchema.read(catalog, options, part, hasRows);
        if (!afterwards.hasDefinitionsOf(schema)) {
            throw new QueryException(
                    QueryErrorCode.TRANSACTION_CONFLICT,
                    "another client has changed a definition during the dump; run the dump again");
        }
        writeStatements(hasRows ? afterwards.positions() : List.of());
        if (hasRows && !schema.afterRows().isEmpty()) {
            script.write(
                    "\n-- All rows are loaded. If a statement below fails, remove the cause and run the script from that statement on.\n");
        }
        writeStatements(schema.afterRows());

        script.write("\n-- End of the dump.\n");
        script.flush();
        List<String> warnings = new ArrayList<>(schema.warnings());
        if (hasRows && !catalog.isOnEngine()) {
            warnings.add(
                    "this database has no snapshots, so the dump is of one moment only if no client has written meanwhile");
        }
        return warnings;
    }

    private static String literal(String value) {
        return value.matches("\\d+") ? value : "'" + value.replace("'", "''") + "'";
    }

    /** The catalog shows no views or types to a user who may not read them. This query fails instead. */
    private void requireReadable(SystemTable table) throws E, IOException {
        if (catalog.tableNames().contains(table.tableName())) {
            source.read("SELECT /*+ SCAN(allow) */ name FROM " + table.tableName() + " LIMIT 1", name -> {});
        }
    }

    private void writeRows(List<SqlTable> tables) throws E, IOException {
        long total = tables.stream()
                .mapToLong(table -> table.description().size().items())
                .sum();
        AtomicLong done = new AtomicLong();
        for (SqlTable table : tables) {
            DumpedRows rows = new DumpedRows(table, script);
            LateIndexes late = new LateIndexes(table, () -> catalog.withCapacity(table.definition()));
            source.read(rows.query(), value -> {
                Map<String, AttributeValue> item = ((AttributeValue.MapValue) value).entries();
                for (IndexDefinition index : late.refusing(item)) {
                    rows.end();
                    writeStatements(List.of(late.postpone(index)));
                }
                rows.add(item);
                source.at(done.incrementAndGet(), total);
            });
            rows.end();
            writeStatements(late.additions());
            writeStatements(rows.checks());
        }
    }

    private void writeStatements(List<String> statements) throws IOException {
        for (String statement : statements) {
            script.append('\n')
                    .append(ScriptReader.replace(statement, StoredLiteral::escaped))
                    .append(";\n");
        }
    }

    static String comment(String statement) {
        return "-- " + statement.replaceAll("\\R", "\n-- ");
    }
}
