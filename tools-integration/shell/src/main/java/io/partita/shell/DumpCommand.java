package io.partita.shell;

import io.partita.jdbc.PartitaConnection;
import io.partita.shell.progress.Progress;
import io.partita.shell.terminal.StandardStream;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita dump}: a database as a script. */
@Command(
        name = "dump",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = "partita dump DATABASE [OPTIONS]",
        description = "Prints the definitions and rows of a database as a script that recreates it.",
        footer = {
            "",
            "Examples:",
            "  partita dump ./data -o shop.sql",
            "  partita dump ./data --schema-only",
            "  partita dump //127.0.0.1:8000 -P tablePrefix=shop_ -o shop.sql.gz",
            "",
            "partita sql ./copy -f shop.sql loads the script into an empty database.",
            "",
            "Exit codes: 0 written, 1 failed, 2 wrong usage, 3 no connection."
        })
final class DumpCommand implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "DATABASE", description = DatabaseOptions.ARGUMENT)
    private @Nullable String argument;

    @Option(names = "--url", paramLabel = "DATABASE", description = DatabaseOptions.OPTION)
    private @Nullable String url;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = OutputFile.DESCRIPTION)
    private String output = OutputFile.STANDARD_OUTPUT;

    @Option(names = "--schema-only", description = "Leave out the rows and the positions of sequences.")
    private boolean schemaOnly;

    @Option(
            names = "--table",
            paramLabel = "TABLE",
            description = "Only this table, with its types and sequences. Can be repeated.")
    private List<String> tables = new ArrayList<>();

    @Mixin
    private DatabaseOptions database;

    @Override
    public Integer call() throws ConnectionFailedException, IOException, SQLException {
        try (Connection connection = database.open(database.existing(database.named(argument, url)))) {
            new OutputFile(output).write(target -> dump(connection.unwrap(PartitaConnection.class), target));
        }
        return ExitCode.OK;
    }

    private void dump(PartitaConnection connection, OutputStream target) throws SQLException {
        Writer script = new BufferedWriter(new OutputStreamWriter(target, StandardCharsets.UTF_8));
        // A bar would be drawn into the rows on a terminal.
        boolean isWatched = output.equals(OutputFile.STANDARD_OUTPUT) && StandardStream.OUTPUT.isTerminal();
        Progress progress = isWatched || schemaOnly ? Progress.NONE : Progress.onErrors("dumping");
        AtomicLong done = new AtomicLong();
        List<String> warnings;
        try {
            warnings = connection.dump(script, tables, !schemaOnly, (task, rows, total) -> {
                done.set(rows);
                progress.at(total < rows ? -1 : (double) rows / total, rows);
            });
        } finally {
            progress.end(done.get());
        }
        warnings.forEach(database::note);
    }
}
