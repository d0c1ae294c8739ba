package io.partita.shell;

import io.partita.engine.api.CallerRights;
import io.partita.jdbc.open.StoreLease;
import io.partita.shell.encoding.EncodedText;
import io.partita.shell.json.ItemText;
import io.partita.shell.progress.Progress;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.source.ColumnType;
import io.partita.shell.source.CsvOptions;
import io.partita.shell.source.CsvRecords;
import io.partita.shell.source.DecimalStyle;
import io.partita.shell.source.Destination;
import io.partita.shell.source.FileForm;
import io.partita.shell.source.FileSample;
import io.partita.shell.source.RecordSource;
import io.partita.shell.source.Records;
import io.partita.shell.source.SourceFile;
import io.partita.shell.source.SourceRecord;
import io.partita.shell.transfer.ConflictRule;
import io.partita.shell.transfer.Exporter;
import io.partita.shell.transfer.ImportOptions;
import io.partita.shell.transfer.ImportSummary;
import io.partita.shell.transfer.Importer;
import io.partita.shell.transfer.NewTable;
import io.partita.shell.transfer.TableKey;
import io.partita.workbench.FilePreview;
import io.partita.workbench.PageProgress;
import io.partita.workbench.UploadedFile;
import io.partita.workbench.WorkbenchDatabase;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The database of a workbench, with the import and the export of the shell. */
record AddressedDatabase(DatabaseAddress address, String dialect, boolean nestsComments) implements WorkbenchDatabase {

    private static final int MOST_FAILURES = 100;
    private static final int PREVIEW_RECORDS = 1_000;
    private static final int PREVIEW_FAILURES = 10;

    @Override
    public String url() {
        return address.url();
    }

    @Override
    public Connection connect() throws SQLException {
        return address.connect();
    }

    @Override
    public CallerRights rights(@Nullable String table) throws SQLException {
        try (StoreLease lease = address.lease()) {
            return lease.items().rights(table);
        }
    }

    private TableKey keyOf(String table) throws SQLException {
        try (Connection connection = connect()) {
            return TableKey.of(connection, table)
                    .orElseThrow(() -> new SQLException("there is no table " + table, "42P01"));
        }
    }

    private static RecordSource records(SourceFile source, UploadedFile file, String table, TableKey key)
            throws IOException {
        DecimalStyle decimals = switch (file.decimal()) {
            case "" -> null;
            case "." -> DecimalStyle.POINT;
            case "," -> DecimalStyle.COMMA;
            default -> throw new IllegalArgumentException("the decimal sign is a point or a comma");
        };
        CsvOptions csv = new CsvOptions(
                CsvOptions.ANY_SEPARATOR,
                true,
                List.of(),
                key.types(),
                ColumnType.AUTO,
                CsvOptions.NULL_TEXT,
                decimals,
                false,
                key.names());
        Charset encoding = file.encoding().isEmpty() ? null : EncodedText.named(file.encoding());
        RecordSource records = Records.open(
                source.content(), file.name(), null, encoding, csv, new Destination(table, key.required()));
        if (records instanceof CsvRecords columns) {
            columns.requireColumns(key.required());
        }
        return records;
    }

    @Override
    public FilePreview preview(String table, UploadedFile file) throws SQLException, IOException {
        TableKey key = table.isEmpty() ? new NewTable(table, List.of()).key() : keyOf(table);
        try (SourceFile source = SourceFile.of(file.content(), file.size(), file.name());
                RecordSource records = records(source, file, table, key)) {
            return firstOf(records);
        }
    }

    private static FilePreview firstOf(RecordSource records) throws IOException {
        Set<String> columns = new LinkedHashSet<>(records instanceof CsvRecords csv ? csv.names() : List.of());
        List<Map<String, @Nullable Object>> items = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        long characters = 0;
        SourceRecord record = records.next();
        while (record != null
                && items.size() < PREVIEW_RECORDS
                && notes.size() < PREVIEW_FAILURES
                && characters < FileSample.LENGTH) {
            if (record instanceof SourceRecord.Item item) {
                items.add(item.attributes());
                columns.addAll(item.attributes().keySet());
                characters += ItemText.plain(item.attributes()).length();
            } else if (record instanceof SourceRecord.Malformed malformed) {
                notes.add("line " + malformed.line() + ": " + malformed.reason());
            }
            record = records.next();
        }
        notes.addAll(0, records.notes());
        return new FilePreview(List.copyOf(columns), items, record == null, notes);
    }

    @Override
    public String importFile(String table, UploadedFile file, String conflict, PageProgress progress)
            throws SQLException, IOException, InterruptedException {
        TableKey key = keyOf(table);
        ConflictRule rule = Stream.of(ConflictRule.values())
                .filter(each -> each.name().equalsIgnoreCase(conflict))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the rule for conflicts is fail, skip or replace"));
        ImportOptions options = new ImportOptions(
                table, rule, ImportOptions.DEFAULT_CONNECTIONS, ImportOptions.DEFAULT_BATCH_ITEMS, MOST_FAILURES);
        try (SourceFile source = SourceFile.of(file.content(), file.size(), file.name());
                RecordSource records = records(source, file, table, key)) {
            ImportSummary summary =
                    new Importer(address, options, key.attributes(), reporting(progress)).run(records, source);
            records.notes().forEach(progress::note);
            return summary.toString();
        }
    }

    @Override
    public void export(Connection connection, Export export, Writer output, PageProgress progress)
            throws SQLException, IOException {
        Exporter exporter = new Exporter(connection, new PrintWriter(output), reporting(progress), false);
        FileForm form = FileForm.named(export.format());
        if (export.query().isEmpty()) {
            exporter.table(export.table(), form);
        } else if (export.table().isEmpty()) {
            exporter.query(export.query(), form);
        } else {
            exporter.items(export.table(), export.query(), form);
        }
    }

    private static Progress reporting(PageProgress progress) {
        return new Progress() {
            @Override
            public void at(double fraction, long rows) {
                progress.at(fraction, rows);
            }

            @Override
            public void note(String line) {
                progress.note(line.replace("see --on-conflict", "to skip or replace it, change \"If the key exists\""));
            }

            @Override
            public void end(long rows) {
                progress.at(1, rows);
            }
        };
    }
}
