package io.partita.shell;

import io.partita.engine.api.CallerRights;
import io.partita.jdbc.open.StoreLease;
import io.partita.shell.encoding.EncodedText;
import io.partita.shell.progress.Progress;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.source.ColumnType;
import io.partita.shell.source.CsvOptions;
import io.partita.shell.source.DecimalStyle;
import io.partita.shell.source.FileForm;
import io.partita.shell.source.FileReading;
import io.partita.shell.source.SourceFile;
import io.partita.shell.transfer.ConflictRule;
import io.partita.shell.transfer.FileExport;
import io.partita.shell.transfer.FileImport;
import io.partita.shell.transfer.FileSurvey;
import io.partita.shell.transfer.ImportOptions;
import io.partita.shell.transfer.ImportSummary;
import io.partita.shell.transfer.NewTable;
import io.partita.shell.transfer.ProposedType;
import io.partita.shell.transfer.TableKey;
import io.partita.workbench.FilePreview;
import io.partita.workbench.PageProgress;
import io.partita.workbench.UploadedFile;
import io.partita.workbench.WorkbenchDatabase;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The database of a workbench, with the import and the export of the shell. */
record AddressedDatabase(DatabaseAddress address, String dialect, boolean nestsComments) implements WorkbenchDatabase {

    private static final String APPLICATION = "ApplicationName";

    @Override
    public String url() {
        return address.url();
    }

    @Override
    public Connection connect() throws SQLException {
        Connection connection = address.connect();
        if (Objects.requireNonNullElse(connection.getClientInfo(APPLICATION), "")
                .isEmpty()) {
            connection.setClientInfo(APPLICATION, "partita workbench");
        }
        return connection;
    }

    @Override
    public CallerRights rights(@Nullable String table) throws SQLException {
        try (StoreLease lease = address.lease()) {
            return lease.items().rights(table);
        }
    }

    private static FileReading reading(UploadedFile file) {
        DecimalStyle decimals = switch (file.decimal()) {
            case "" -> null;
            case "." -> DecimalStyle.POINT;
            case "," -> DecimalStyle.COMMA;
            default -> throw new IllegalArgumentException("the decimal sign is a point or a comma");
        };
        return new FileReading(
                null,
                file.encoding().isEmpty() ? null : EncodedText.named(file.encoding()),
                file.sheet().isEmpty() ? null : file.sheet(),
                new CsvOptions(
                        CsvOptions.ANY_SEPARATOR,
                        true,
                        List.of(),
                        Map.of(),
                        ColumnType.AUTO,
                        CsvOptions.NULL_TEXT,
                        decimals,
                        false,
                        Set.of()));
    }

    private static NewTable newTable(String table, List<String> primaryKey, UploadedFile file) {
        Map<String, ProposedType> types = new HashMap<>();
        file.types().forEach((name, type) -> types.put(name, ProposedType.named(type)));
        return new NewTable(table, List.of(), primaryKey, types);
    }

    @Override
    public FilePreview preview(String table, UploadedFile file, PageProgress progress)
            throws SQLException, IOException {
        NewTable wanted = table.isEmpty() ? newTable(table, List.of(), file) : null;
        try (Connection connection = connect();
                SourceFile source = SourceFile.copyOf(file.name(), file.content()::transferTo);
                FileImport judged =
                        new FileImport(connection, source, reading(file), table, wanted, reporting(progress))) {
            FileSurvey survey = judged.survey();
            return new FilePreview(
                    NewTable.declarable(survey).stream()
                            .map(column -> new FilePreview.Column(
                                    column.name(), column.type().sqlName(), column.count(), survey.identifies(column)))
                            .toList(),
                    Stream.of(ProposedType.values()).map(ProposedType::sqlName).toList(),
                    survey.firstItems(),
                    survey.items(),
                    judged.notes(),
                    survey.problems());
        }
    }

    @Override
    public Imported importFile(Import target, UploadedFile file, PageProgress progress)
            throws SQLException, IOException, InterruptedException {
        ConflictRule rule = Stream.of(ConflictRule.values())
                .filter(each -> each.name().equalsIgnoreCase(target.conflict()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the rule for conflicts is fail, skip or replace"));
        ImportOptions options = new ImportOptions(
                target.table(),
                rule,
                ImportOptions.DEFAULT_CONNECTIONS,
                ImportOptions.DEFAULT_BATCH_ITEMS,
                target.leavesOutFailures() ? -1 : 0);
        NewTable wanted = target.primaryKey() == null ? null : newTable(target.table(), target.primaryKey(), file);
        try (Connection connection = connect()) {
            if (wanted != null && TableKey.of(connection, target.table()).isPresent()) {
                throw new SQLException("the table " + target.table() + " exists already; choose another name", "42P07");
            }
            try (SourceFile source = SourceFile.copyOf(file.name(), file.content()::transferTo);
                    FileImport judged = new FileImport(
                            connection, source, reading(file), target.table(), wanted, reporting(progress))) {
                ImportSummary summary = judged.load(address, options, reporting(progress));
                return new Imported(summary.toString(), summary.isComplete());
            }
        }
    }

    @Override
    public void export(Connection connection, Export export, OutputStream output, PageProgress progress)
            throws SQLException, IOException {
        new FileExport(connection, export.table(), export.query(), false)
                .write(FileForm.named(export.format()), output, reporting(progress));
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
            public boolean isStopped() {
                return progress.isStopped();
            }

            @Override
            public void end(long rows) {
                progress.at(1, rows);
            }
        };
    }
}
