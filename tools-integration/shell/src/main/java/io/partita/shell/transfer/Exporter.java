package io.partita.shell.transfer;

import io.partita.jdbc.PartitaResultSet;
import io.partita.shell.json.ItemText;
import io.partita.shell.print.Cell;
import io.partita.shell.print.CsvPrinter;
import io.partita.shell.progress.Progress;
import io.partita.shell.session.CellReader;
import io.partita.shell.session.StatementWarnings;
import io.partita.shell.source.FileForm;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes what is in a table, or what a query returns, into a file that an import reads back. To be used once.
 */
public final class Exporter {
    private static final int ROWS_BETWEEN_CHECKS = 1000;

    /** The SQLSTATE of the warning that the columns of a star lack an attribute. */
    private static final String LEFT_OUT = "01P02";

    private final Connection connection;
    private final PrintWriter output;
    private final Progress progress;
    private final CsvPrinter printer;
    private final CsvLosses losses = new CsvLosses();
    private final Set<String> noted = new HashSet<>();

    /** The JSON columns with a null, or with a string of JSON text, that the file does not mark. */
    private final Set<String> unmarked = new TreeSet<>();

    private long expectedRows = -1;
    private long rows;

    /**
     * @param progress also told of warnings
     * @param rawText whether CSV leaves text that looks like a formula unescaped
     */
    public Exporter(Connection connection, PrintWriter output, Progress progress, boolean rawText) {
        this.connection = connection;
        this.output = output;
        this.progress = progress;
        this.printer = new CsvPrinter(output, "\r\n", rawText);
    }

    /**
     * Exports the rows of a query.
     *
     * @return how many there were
     */
    public long query(String sql, FileForm form) throws SQLException, IOException {
        ItemQuery items = ItemQuery.of(sql, connection).orElse(null);
        if (form == FileForm.CSV && items != null) {
            if (!items.sql().equals(sql)) {
                return items(items.table(), items.sql(), form, labels(sql));
            }
            items = null;
        }
        ConvertedValues converted = items == null ? null : new ConvertedValues(connection, items.table());
        try (Statement statement = connection.createStatement();
                StatementWarnings warnings = new StatementWarnings(statement, progress::note)) {
            ResultSet result = warnings.watch(statement.executeQuery(items == null ? sql : items.sql()));
            if (form == FileForm.CSV) {
                writeRecords(result);
            } else {
                writeItems(result, form, converted);
            }
            requireAllAttributes(statement.getWarnings());
            requireAllAttributes(result.getWarnings());
        }
        finish();
        return rows;
    }

    /** The columns that a query has before it runs. */
    private List<String> labels(String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            ResultSetMetaData columns = statement.getMetaData();
            List<String> labels = new ArrayList<>();
            for (int i = 1; columns != null && i <= columns.getColumnCount(); i++) {
                labels.add(columns.getColumnLabel(i));
            }
            return labels;
        }
    }

    private static void requireAllAttributes(@Nullable SQLWarning first) throws IOException {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            if (LEFT_OUT.equals(warning.getSQLState())) {
                throw new IOException("the export is incomplete: " + warning.getMessage());
            }
        }
    }

    private void writeRecords(ResultSet result) throws SQLException, IOException {
        CellReader reader = new CellReader(result);
        PartitaResultSet stored = result.unwrap(PartitaResultSet.class);
        List<String> labels = reader.labels();
        printer.columns(labels);
        while (result.next()) {
            printer.row(reader.cells());
            for (int i = 0; i < labels.size(); i++) {
                if (reader.isJsonNull(i + 1)) {
                    unmarked.add(labels.get(i));
                } else {
                    losses.add(labels.get(i), stored.getStored(i + 1));
                }
            }
            wroteRow();
        }
    }

    private void writeItems(ResultSet result, FileForm form, @Nullable ConvertedValues ofWholeItems)
            throws SQLException, IOException {
        PartitaResultSet stored = result.unwrap(PartitaResultSet.class);
        CellReader reader = new CellReader(result);
        List<String> labels = reader.labels();
        for (String label : labels) {
            if (labels.indexOf(label) != labels.lastIndexOf(label)) {
                throw new IOException("two columns are called " + label
                        + ", and this format would keep only one; rename one with AS, or export CSV");
            }
        }
        while (result.next()) {
            if (ofWholeItems != null && stored.getStored(1) instanceof Map<?, ?> whole) {
                write(whole, form, ofWholeItems.in(whole), List.of());
                continue;
            }
            Map<String, @Nullable Object> item = new LinkedHashMap<>();
            List<String> jsonNulls = new ArrayList<>();
            for (int i = 0; i < labels.size(); i++) {
                Object value = stored.getStored(i + 1);
                if (value != null || !stored.wasMissing()) {
                    item.put(labels.get(i), value);
                }
                if (reader.isJsonNull(i + 1)) {
                    jsonNulls.add(labels.get(i));
                }
            }
            write(item, form, List.of(), jsonNulls);
        }
    }

    /** The rows of a Parquet file are first written as plain JSON. */
    private void write(Map<?, ?> item, FileForm form, List<String> stored, List<String> jsonNulls) throws IOException {
        if (form == FileForm.PARQUET) {
            unmarked.addAll(jsonNulls);
        }
        output.append(
                        form == FileForm.DYNAMODB_JSON
                                ? ItemText.dynamo(item)
                                : ItemText.plain(
                                        withNulls(item, jsonNulls),
                                        stored,
                                        form == FileForm.PARQUET ? List.of() : jsonNulls))
                .append('\n');
        wroteRow();
    }

    private static Map<?, ?> withNulls(Map<?, ?> item, List<String> names) {
        if (names.isEmpty()) {
            return item;
        }
        Map<Object, @Nullable Object> plain = new LinkedHashMap<>(item);
        names.forEach(name -> plain.put(name, null));
        return plain;
    }

    /**
     * Exports the items of a table with all their attributes. As CSV it reads the table twice, the first time to learn
     * what attributes there are.
     *
     * @return how many there were
     */
    public long table(String table, FileForm form) throws SQLException, IOException {
        expectedRows = expectedRows(table);
        return items(table, "SELECT /*+ SCAN(allow) */ VALUE item FROM " + SqlName.quoted(table) + " AS item", form);
    }

    /** Like {@link #table}, for the whole items that a {@code SELECT VALUE} finds in the table. */
    public long items(String table, String sql, FileForm form) throws SQLException, IOException {
        return items(table, sql, form, List.of());
    }

    /** @param first the columns with which the header of CSV begins */
    private long items(String table, String sql, FileForm form, List<String> first) throws SQLException, IOException {
        JsonColumns json = JsonColumns.of(connection, table);
        if (form != FileForm.CSV) {
            ConvertedValues converted = new ConvertedValues(connection, table);
            forEachItem(sql, item -> {
                List<String> texts = json.withJsonText(item);
                if (form == FileForm.PARQUET) {
                    unmarked.addAll(texts);
                }
                write(
                        item,
                        form,
                        Stream.concat(converted.in(item).stream(), texts.stream())
                                .toList(),
                        json.withNull(item));
            });
        } else {
            List<String> columns = attributes(table, sql, first);
            printer.columns(columns);
            forEachItem(sql, stored -> {
                List<String> jsonNulls = json.withNull(stored);
                unmarked.addAll(jsonNulls);
                unmarked.addAll(json.withJsonText(stored));
                Map<?, ?> item = withNulls(stored, jsonNulls);
                printer.row(cells(json.quoted(item, false), columns));
                item.forEach((name, value) -> losses.add(String.valueOf(name), value));
                wroteRow();
            });
        }
        finish();
        return rows;
    }

    private void finish() throws IOException {
        checkOutput();
        printer.notes().forEach(progress::note);
        losses.notes().forEach(progress::note);
        unmarked.forEach(
                name -> progress.note(
                        "column " + name
                                + " has JSON's null or a string of JSON text, which an import of this file may read otherwise; export as .jsonl to keep them"));
    }

    private interface ItemAction {
        void accept(Map<?, ?> item) throws IOException;
    }

    private void forEachItem(String sql, ItemAction action) throws SQLException, IOException {
        try (Statement statement = connection.createStatement();
                StatementWarnings warnings = new StatementWarnings(statement, this::noteOnce)) {
            ResultSet result = warnings.watch(statement.executeQuery(sql));
            while (result.next()) {
                action.accept(result.getObject(1, Map.class));
            }
        }
    }

    /** CSV runs its query twice. */
    private void noteOnce(String warning) {
        if (noted.add(warning)) {
            progress.note(warning);
        }
    }

    private List<String> attributes(String table, String sql, List<String> first) throws SQLException, IOException {
        Set<String> names = new LinkedHashSet<>(first);
        TableKey.of(connection, table).ifPresent(key -> names.addAll(key.declared()));
        forEachItem(sql, item -> item.keySet().forEach(name -> names.add(String.valueOf(name))));
        return List.copyOf(names);
    }

    private static List<Cell> cells(Map<?, ?> item, List<String> columns) throws IOException {
        List<Cell> cells = new ArrayList<>(columns.size());
        int found = 0;
        for (String column : columns) {
            boolean has = item.containsKey(column);
            found += has ? 1 : 0;
            cells.add(has ? Cell.of(item.get(column)) : Cell.MISSING);
        }
        if (found < item.size()) {
            throw new IOException(
                    "the table changed during the export: an item has an attribute that no item had before: "
                            + item.keySet() + "; try again, or export as jsonl");
        }
        return cells;
    }

    private long expectedRows(String table) throws SQLException {
        try (ResultSet indexes = connection.getMetaData().getIndexInfo(null, null, table, true, true)) {
            return indexes.next() ? indexes.getLong("CARDINALITY") : -1;
        }
    }

    private void wroteRow() throws IOException {
        rows++;
        if (progress.isStopped()) {
            throw new InterruptedIOException("the export was stopped");
        }
        if (rows % ROWS_BETWEEN_CHECKS == 0) {
            checkOutput();
        }
        progress.at(expectedRows <= 0 ? -1 : Math.min(1, (double) rows / expectedRows), rows);
    }

    private void checkOutput() throws IOException {
        if (output.checkError()) {
            throw new IOException(
                    "cannot write to the file or to standard output, so the export is incomplete; check the free space of the disk");
        }
    }
}
