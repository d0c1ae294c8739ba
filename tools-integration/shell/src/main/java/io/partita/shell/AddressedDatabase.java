package io.partita.shell;

import io.partita.shell.progress.Progress;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.source.ColumnType;
import io.partita.shell.source.CsvOptions;
import io.partita.shell.source.CsvRecords;
import io.partita.shell.source.Destination;
import io.partita.shell.source.FileForm;
import io.partita.shell.source.RecordSource;
import io.partita.shell.source.Records;
import io.partita.shell.source.SourceFile;
import io.partita.shell.transfer.ConflictRule;
import io.partita.shell.transfer.Exporter;
import io.partita.shell.transfer.ImportOptions;
import io.partita.shell.transfer.ImportSummary;
import io.partita.shell.transfer.Importer;
import io.partita.shell.transfer.TableKey;
import io.partita.workbench.PageProgress;
import io.partita.workbench.WorkbenchDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The database of a workbench, with the import and the export of the shell. */
record AddressedDatabase(DatabaseAddress address) implements WorkbenchDatabase {

    private static final int MOST_FAILURES = 100;

    @Override
    public String url() {
        return address.url();
    }

    @Override
    public Connection connect() throws SQLException {
        return address.connect();
    }

    @Override
    public String importFile(String table, String name, InputStream content, long size, PageProgress progress)
            throws SQLException, IOException, InterruptedException {
        TableKey key;
        try (Connection connection = connect()) {
            key = TableKey.of(connection, table)
                    .orElseThrow(() -> new SQLException("there is no table " + table, "42P01"));
        }
        CsvOptions csv = new CsvOptions(
                CsvOptions.ANY_SEPARATOR,
                true,
                List.of(),
                key.types(),
                ColumnType.AUTO,
                CsvOptions.NULL_TEXT,
                null,
                false,
                key.names());
        ImportOptions options = new ImportOptions(
                table,
                ConflictRule.FAIL,
                ImportOptions.DEFAULT_CONNECTIONS,
                ImportOptions.DEFAULT_BATCH_ITEMS,
                MOST_FAILURES);
        try (SourceFile source = SourceFile.of(content, size, name);
                RecordSource records =
                        Records.open(source.content(), name, null, null, csv, new Destination(table, key.required()))) {
            if (records instanceof CsvRecords columns) {
                columns.requireColumns(key.attributes());
            }
            ImportSummary summary =
                    new Importer(address, options, key.attributes(), reporting(progress)).run(records, source);
            records.notes().forEach(progress::note);
            return summary.toString();
        }
    }

    @Override
    public void export(String table, String format, Writer output, PageProgress progress)
            throws SQLException, IOException {
        try (Connection connection = connect()) {
            new Exporter(connection, new PrintWriter(output), reporting(progress), false)
                    .table(table, FileForm.named(format));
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
                progress.note(line);
            }

            @Override
            public void end(long rows) {
                progress.at(1, rows);
            }
        };
    }
}
