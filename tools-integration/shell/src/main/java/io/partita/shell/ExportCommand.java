package io.partita.shell;

import io.partita.shell.progress.Progress;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.source.FileForm;
import io.partita.shell.source.SourceFile;
import io.partita.shell.transfer.FileExport;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code partita export}: a table or the rows of a query into a file. */
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = "partita export DATABASE (--table=TABLE|--query=SQL) [OPTIONS]",
        description = "Writes a table or the rows of a query into a file: CSV, JSON Lines or Parquet.",
        footer = {
            "",
            "Examples:",
            "  partita export ./data --table cities -o cities.jsonl.gz",
            "  partita export ./data --table cities -o out.json --format dynamodb-json",
            "  partita export ./data --query \"SELECT * FROM cities LIMIT 9\" -o few.csv",
            "",
            "Import reads the file back with all types. JSON Lines names binaries and sets in",
            "$types. CSV cannot express them: name them at the import with --types. An export",
            "reads the whole table, which costs read units. CSV reads it twice, because it",
            "needs all attribute names first.",
            "",
            "Exit codes: 0 written, 1 failed, 2 wrong usage, 3 no connection."
        })
final class ExportCommand implements Callable<Integer> {
    @Spec
    private CommandSpec specification;

    @Mixin
    private DatabaseOptions database;

    @ArgGroup(multiplicity = "1")
    private Subject subject;

    @Parameters(arity = "0..1", paramLabel = "DATABASE", description = DatabaseOptions.ARGUMENT)
    private @Nullable String argument;

    @Option(names = "--url", paramLabel = "DATABASE", description = DatabaseOptions.OPTION)
    private @Nullable String url;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = OutputFile.DESCRIPTION)
    private String output = OutputFile.STANDARD_OUTPUT;

    @Option(
            names = "--format",
            paramLabel = "csv|jsonl|dynamodb-json|parquet",
            converter = FormConverter.class,
            description = "The format of the file. Default: by the ending of its name, and CSV on standard output.")
    private @Nullable FileForm format;

    @Option(
            names = "--raw-text",
            description = "In CSV, put no ' before text that a spreadsheet would take for a formula.")
    private boolean rawText;

    /** What to export: one of the two. */
    private static final class Subject {
        @Option(names = "--table", paramLabel = "TABLE", description = "Export all items of this table.")
        private @Nullable String table;

        @Option(names = "--query", paramLabel = "SQL", description = "Export the rows of this query.")
        private @Nullable String query;
    }

    @Override
    public Integer call() throws ConnectionFailedException, IOException, SQLException {
        FileForm form = form();
        if (rawText && form != FileForm.CSV) {
            throw new ParameterException(specification.commandLine(), "--raw-text is for CSV only; leave it out");
        }
        String name = database.named(argument, url);
        DatabaseAddress address = subject.table == null ? database.address(name) : database.existing(name);
        try (Connection connection = database.open(address)) {
            new OutputFile(output).write(target -> export(connection, target, form));
        }
        return ExitCode.OK;
    }

    private FileForm form() {
        if (format != null) {
            return format;
        }
        try {
            return output.equals(OutputFile.STANDARD_OUTPUT) ? FileForm.CSV : FileForm.of(output);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(specification.commandLine(), e.getMessage());
        }
    }

    private void export(Connection connection, OutputStream target, FileForm form) throws IOException, SQLException {
        String title = "exporting " + (subject.table == null ? "rows" : subject.table);
        Progress progress = Progress.onErrors(title);
        if (form == FileForm.CSV && isCalledTsv()) {
            progress.note(
                    "the export separates fields with commas, not with tabs as tsv suggests; name the file *.csv");
        }
        FileExport export = new FileExport(
                connection,
                Objects.requireNonNullElse(subject.table, ""),
                Objects.requireNonNullElse(subject.query, ""),
                rawText);
        long rows = 0;
        try {
            rows = export.write(form, target, progress);
        } finally {
            progress.end(rows);
        }
    }

    private boolean isCalledTsv() {
        return SourceFile.uncompressedName(output).toLowerCase(Locale.ROOT).endsWith(".tsv")
                || specification.findOption("--format").stringValues().stream().anyMatch("tsv"::equalsIgnoreCase);
    }
}
