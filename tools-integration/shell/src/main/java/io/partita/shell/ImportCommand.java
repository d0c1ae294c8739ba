package io.partita.shell;

import io.partita.shell.progress.Progress;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.source.ColumnType;
import io.partita.shell.source.CsvOptions;
import io.partita.shell.source.CsvRecords;
import io.partita.shell.source.Destination;
import io.partita.shell.source.ModelFile;
import io.partita.shell.source.RecordSource;
import io.partita.shell.source.Records;
import io.partita.shell.source.SourceFile;
import io.partita.shell.transfer.ConflictRule;
import io.partita.shell.transfer.ImportOptions;
import io.partita.shell.transfer.ImportSummary;
import io.partita.shell.transfer.Importer;
import io.partita.shell.transfer.KeySample;
import io.partita.shell.transfer.NewTable;
import io.partita.shell.transfer.TableKey;
import java.io.File;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
        description = "Writes the records of a file into a table: CSV, JSON, or DynamoDB JSON as AWS exports it.",
        footer = {
            "",
            "Examples:",
            "  partita import ./data cities.csv --table cities --create --key id:number",
            "  partita import ./data ./AWSDynamoDB --table orders --create --key pk,sk",
            "  partita import ./data orders.csv --table orders --encoding windows-1252",
            "",
            "The first megabyte decides how the file is read. If the file as a whole cannot",
            "be read, nothing is written. The command reports records that fail with their",
            "line, counts them, and continues with the others. Spaces around a field of CSV",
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
            description = "Create the table if it does not exist. Without --key it keeps every record.")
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
                defaultValue = "100",
                paramLabel = "COUNT",
                description = "Stop after more failed records than this; -1 for never. Default: ${DEFAULT-VALUE}.")
        private long maxFailures = 100;

        @Option(
                names = "--connections",
                defaultValue = "" + ImportOptions.DEFAULT_CONNECTIONS,
                paramLabel = "COUNT",
                description = "The number of parallel connections. Default: ${DEFAULT-VALUE}.")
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
        CsvOptions given = usable(() -> csvOptions(Map.of(), Set.of()));
        DatabaseAddress address = database.address(url).shared("import");
        try (Connection connection = database.open(address)) {
            Optional<TableKey> found = TableKey.of(connection, table);
            TableKey tableKey = tableKey(found, newTable);
            try (SourceFile source = SourceFile.open(file, System.in);
                    RecordSource all = records(source, tableKey, given);
                    KeySample records = new KeySample(all)) {
                if (found.isEmpty() && key == null && all instanceof ModelFile model) {
                    newTable = new NewTable(
                            table,
                            model.key().entrySet().stream()
                                    .map(column -> new NewTable.KeyColumn(column.getKey(), column.getValue()))
                                    .toList());
                    tableKey = newTable.key();
                }
                if (found.isEmpty() && newTable != null) {
                    newTable.withTypes(given::type).withTypes(records::choose).create(connection, records);
                } else {
                    records.compare(tableKey);
                }
                Progress progress = Progress.onErrors("importing " + table);
                List<String> first = records.notes();
                first.forEach(progress::note);
                ImportSummary summary =
                        new Importer(address, options, tableKey.attributes(), progress).run(records, source);
                records.notes().stream().filter(note -> !first.contains(note)).forEach(progress::note);
                if (found.isEmpty() && newTable != null && summary.written() == 0 && summary.failed() > 0) {
                    newTable.dropEmpty(connection);
                }
                specification.commandLine().getOut().println(summary);
                return summary.failed() == 0 && !summary.stopped() ? ExitCode.OK : ExitCode.FAILED;
            }
        }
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

    private TableKey tableKey(Optional<TableKey> found, @Nullable NewTable newTable) throws SQLException {
        if (newTable == null) {
            return found.orElseThrow(() -> new SQLException(
                    "there is no table " + table
                            + "; --create creates it, and --key NAME[:TYPE][,NAME[:TYPE]] gives it a key",
                    "42P01"));
        }
        if (found.isPresent() && !newTable.keys().isEmpty()) {
            newTable.requireSameKey(found.get());
        }
        return found.orElseGet(newTable::key);
    }

    private RecordSource records(SourceFile source, TableKey tableKey, CsvOptions given) throws IOException {
        CsvOptions options = csvOptions(tableKey.allTypes(), tableKey.names());
        RecordSource records = Records.open(
                source.content(),
                file,
                csv.format(),
                csv.encoding(),
                options,
                new Destination(table, tableKey.required()));
        if (records instanceof CsvRecords table) {
            table.requireColumns(tableKey.attributes());
            table.noteUnusedTypes(given.types().keySet());

        } else if (options.rawText()) {
            records.close();
            throw wrong("--raw-text is for CSV only; leave it out");
        }
        return records;
    }

    private CsvOptions csvOptions(Map<String, ColumnType> declared, Set<String> attributes) {
        return csv.options(declared, attributes, specification.commandLine().getParseResult());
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
