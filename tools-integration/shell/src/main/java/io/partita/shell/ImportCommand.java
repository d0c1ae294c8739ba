package io.partita.shell;

import io.partita.shell.progress.Progress;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.source.FileReading;
import io.partita.shell.source.SourceFile;
import io.partita.shell.transfer.ConflictRule;
import io.partita.shell.transfer.FileImport;
import io.partita.shell.transfer.ImportOptions;
import io.partita.shell.transfer.ImportSummary;
import io.partita.shell.transfer.NewTable;
import java.io.File;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code partita import}: a file of records into a table. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = "partita import DATABASE FILE --table=TABLE [OPTIONS]",
        description = "Writes the records of a file into a table: CSV, JSON, DynamoDB JSON, Parquet or .xlsx.",
        footer = {
            "",
            "Examples:",
            "  partita import ./data cities.csv --table cities --create --key id:number",
            "  partita import ./data ./AWSDynamoDB --table orders --create --key pk,sk",
            "  partita import ./data orders.csv --table orders --encoding windows-1252",
            "",
            "The command checks the whole file first, and writes nothing if a record cannot",
            "be read. Partita's engine takes all records or none. At Amazon, and with",
            "--max-errors, each record is written by itself. Spaces around a field of CSV",
            "count only within quotes.",
            "",
            "Exit codes: 0 all written, 1 some failed, 2 wrong usage, 3 no connection."
        })
final class ImportCommand implements Callable<Integer> {
    @Spec
    private CommandSpec specification;

    @Parameters(
            arity = "1..2",
            paramLabel = "[DATABASE] FILE",
            hideParamSyntax = true,
            description = DatabaseOptions.ARGUMENT
                    + " Then a file, also compressed with gzip, or the folder of an export to S3; - is standard input.")
    private List<String> arguments;

    @Option(names = "--url", paramLabel = "DATABASE", description = DatabaseOptions.OPTION)
    private @Nullable String url;

    private String file;

    @Option(names = "--table", required = true, paramLabel = "TABLE", description = "The table to write to.")
    private String table;

    @Option(
            names = "--create",
            description =
                    "Create the table if it does not exist. Without --key it has the columns of the file, and keeps every record.")
    private boolean create;

    @Option(
            names = "--key",
            paramLabel = "NAME[:TYPE][,NAME[:TYPE]]",
            description = "The partition key and sort key of the new table; TYPE is string, number or binary."
                    + " Default: the type that a JSON file has; string for CSV.")
    private @Nullable String key;

    @ArgGroup(exclusive = false, heading = "%nFile format (detected by default):%n")
    private CsvFlags csv = new CsvFlags();

    @ArgGroup(exclusive = false, heading = "%nWrites:%n")
    private Writing writing = new Writing();

    @Mixin
    private DatabaseOptions database;

    /** The options that say how items are written. */
    private static final class Writing {
        @Option(
                names = "--on-conflict",
                defaultValue = "FAIL",
                description =
                        "What happens to a record whose key exists: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
        private ConflictRule conflict = ConflictRule.FAIL;

        @Option(
                names = "--max-errors",
                defaultValue = "0",
                paramLabel = "COUNT",
                description =
                        "Write the other records unless more than so many fail; -1 for any number. Default: ${DEFAULT-VALUE}.")
        private long maxFailures;

        @Option(
                names = "--connections",
                defaultValue = "" + ImportOptions.DEFAULT_CONNECTIONS,
                paramLabel = "COUNT",
                description =
                        "The number of parallel connections, where records are written by themselves. Default: ${DEFAULT-VALUE}.")
        private int connections = ImportOptions.DEFAULT_CONNECTIONS;

        @Option(
                names = "--batch",
                defaultValue = "" + ImportOptions.DEFAULT_BATCH_ITEMS,
                paramLabel = "COUNT",
                description = "The number of items in a batch. Default: ${DEFAULT-VALUE}.")
        private int batchItems = ImportOptions.DEFAULT_BATCH_ITEMS;

        ImportOptions options(String table) {
            return new ImportOptions(table, conflict, connections, batchItems, maxFailures);
        }
    }

    @Override
    public Integer call() throws Exception {
        if (arguments.size() > 1 && new File(arguments.get(0)).isFile()) {
            throw wrong(arguments.get(0) + " is a file; name the database first, and then one file");
        }
        url = database.named(arguments.size() > 1 ? arguments.get(0) : null, url);
        file = arguments.get(arguments.size() - 1);
        ImportOptions options = usable(() -> writing.options(table));
        NewTable newTable = newTable();
        FileReading reading =
                usable(() -> csv.reading(specification.commandLine().getParseResult()));
        DatabaseAddress address = database.address(url).shared("import");
        try (Connection connection = database.open(address);
                SourceFile source = SourceFile.open(file, System.in);
                FileImport judged = judge(connection, source, reading, newTable)) {
            ImportSummary summary = judged.load(address, options, Progress.onErrors("importing " + table));
            specification.commandLine().getOut().println(summary);
            return summary.isComplete() ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private FileImport judge(Connection connection, SourceFile source, FileReading reading, @Nullable NewTable newTable)
            throws SQLException, IOException {
        Progress progress = Progress.onErrors("checking the file");
        FileImport judged = new FileImport(connection, source, reading, table, newTable, progress);
        progress.end(judged.survey().items());
        return judged;
    }

    private @Nullable NewTable newTable() {
        if (key != null && !create) {
            throw wrong("--key needs --create");
        }
        String columns = key;
        return !create
                ? null
                : columns == null ? new NewTable(table, List.of()) : usable(() -> NewTable.of(table, columns));
    }

    private <T> T usable(Supplier<T> option) {
        try {
            return option.get();
        } catch (IllegalArgumentException e) {
            throw wrong(e.getMessage());
        }
    }

    private ParameterException wrong(String message) {
        return new ParameterException(specification.commandLine(), message);
    }
}
