package io.partita.shell;

import io.partita.shell.console.Console;
import io.partita.shell.encoding.EncodingConverter;
import io.partita.shell.encoding.FileName;
import io.partita.shell.encoding.ScriptText;
import io.partita.shell.encoding.UnreadableFileException;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.session.DisplaySettings;
import io.partita.shell.session.DisplaySettings.Format;
import io.partita.shell.session.Session;
import io.partita.shell.terminal.StandardStream;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code partita sql}: statements from a person, from the command line, from files or from a pipe. */
@Command(
        name = "sql",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = "partita sql [DATABASE] [-e=SQL | -f=FILE] [OPTIONS]",
        description = "Runs SQL statements: interactively, from -e, from a file or from standard input.",
        footer = {
            "",
            "Examples:",
            "  partita sql",
            "  partita sql ./data -f script.sql",
            "  partita sql ./data --format json -e \"SELECT * FROM orders LIMIT 5\"",
            "",
            "Exit codes: 0 all succeeded, 1 one failed, 2 wrong usage, 3 no connection."
        })
final class SqlCommand implements Callable<Integer> {
    private static final int ROWS_AT_TERMINAL = 40;

    @Spec
    private CommandSpec specification;

    @Parameters(
            arity = "0..1",
            paramLabel = "DATABASE",
            defaultValue = DatabaseOptions.DEFAULT_URL,
            description = "The path of a directory, //HOST:PORT of a server, or a JDBC URL."
                    + " Default: a new database in memory.")
    private String argument;

    @Option(names = "--url", paramLabel = "DATABASE", description = DatabaseOptions.OPTION)
    private @Nullable String url;

    @ArgGroup(exclusive = false, heading = "%nInput:%n")
    private Script script = new Script();

    @ArgGroup(exclusive = false, heading = "%nOutput:%n")
    private Display display = new Display();

    @Mixin
    private DatabaseOptions database;

    /** Where the statements come from. */
    private static final class Script {
        @Option(
                names = {"-e", "--execute"},
                paramLabel = "SQL",
                description = "Run these statements, separated by semicolons, and exit.")
        private List<String> statements = new ArrayList<>();

        @Option(
                names = {"-f", "--file"},
                paramLabel = "FILE",
                description = "Run a script and exit; - is standard input.")
        private List<String> files = new ArrayList<>();

        @Option(
                names = "--encoding",
                paramLabel = "NAME",
                converter = EncodingConverter.class,
                description =
                        "The encoding of scripts that are not UTF-8 and have no byte order mark, such as windows-1252.")
        private @Nullable Charset encoding;

        @Option(names = "--continue", description = "Continue after a statement that failed.")
        private boolean continuing;
    }

    /** How results are shown. */
    private static final class Display {
        @Option(
                names = "--format",
                defaultValue = "TABLE",
                description = "The format of rows: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
        private Format format = Format.TABLE;

        @Option(
                names = "--raw-text",
                description = "In CSV, put no ' before text that a spreadsheet would take for a formula.")
        private boolean rawText;

        @Option(
                names = {"-x", "--expanded"},
                description = "Show each column on its own line.")
        private boolean expanded;

        @Option(names = "--timing", description = "Show the time and the consumed units after each statement.")
        private boolean timing;

        @Option(names = "--plan", description = "Show the access path after each statement.")
        private boolean plan;

        @Option(
                names = "--history",
                paramLabel = "FILE",
                description = "The file that keeps typed lines; an empty name keeps none. Default: ~/.partita_history")
        private @Nullable String history;
    }

    @Override
    public Integer call() throws ConnectionFailedException, IOException {
        DatabaseAddress address = database.address(databaseName());
        try (Connection connection = database.open(address)) {
            boolean isScript =
                    !script.statements.isEmpty() || !script.files.isEmpty() || !StandardStream.INPUT.isTerminal();
            return isScript ? runScripts(connection) : converse(connection, address);
        } catch (SQLException e) {
            throw new ConnectionFailedException(address, e);
        }
    }

    private String databaseName() {
        if (url != null && specification.commandLine().getParseResult().hasMatchedPositional(0)) {
            throw new ParameterException(
                    specification.commandLine(),
                    "name the database once, as an argument or with --url; a statement needs -e");
        }
        return url == null ? argument : url;
    }

    private int runScripts(Connection connection) throws IOException, SQLException {
        PrintWriter output = specification.commandLine().getOut();
        PrintWriter errors = specification.commandLine().getErr();
        Session session = new Session(connection, configured(DisplaySettings.plain()), output, errors);
        session.setContinuing(script.continuing);
        session.setEncoding(script.encoding);
        try {
            return runScripts(session, output, errors);
        } finally {
            session.connection().close();
        }
    }

    private int runScripts(Session session, PrintWriter output, PrintWriter errors) throws IOException {
        boolean good = true;
        for (String statement : script.statements) {
            if (good || script.continuing) {
                good = session.run(new BufferedReader(new StringReader(statement)), "") && good;
            }
        }
        boolean isPiped = script.statements.isEmpty() && script.files.isEmpty();
        List<String> scripts = isPiped ? List.of("-") : script.files;
        for (String file : scripts) {
            if (good || script.continuing) {
                good = runFile(session, file) && good;
            }
        }
        session.closeOutput();
        if (rollBack(session.connection())) {
            errors.println("WARNING: the script ended without COMMIT, so its transaction was rolled back");
        }
        output.flush();
        return good ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Whether there was a transaction; where there is none, the driver warns. */
    private static boolean rollBack(Connection connection) {
        try (Statement statement = connection.createStatement()) {
            statement.execute("ROLLBACK");
            return statement.getWarnings() == null;
        } catch (SQLException lost) {
            return false;
        }
    }

    private boolean runFile(Session session, String file) throws IOException {
        String name = file.equals("-") ? "standard input" : file;
        try (BufferedReader text = open(file)) {
            return session.run(text, name);
        } catch (UnreadableFileException e) {
            throw new UnreadableFileException(name + ": " + e.getMessage());
        }
    }

    private BufferedReader open(String file) throws IOException {
        return file.equals("-")
                ? ScriptText.open(System.in, new FileInputStream(FileDescriptor.in), script.encoding)
                : ScriptText.open(FileName.existing(file), script.encoding);
    }

    private int converse(Connection connection, DatabaseAddress address) throws IOException, SQLException {
        try (Terminal terminal = TerminalBuilder.builder()
                .system(true)
                .encoding(terminalEncoding())
                .build()) {
            giveSize(terminal);
            boolean styled = !terminal.getType().startsWith(Terminal.TYPE_DUMB);
            DisplaySettings settings = configured(new DisplaySettings(terminal::getColumns, styled));
            settings.setMostRows(ROWS_AT_TERMINAL);
            Session session = new Session(connection, settings, terminal.writer(), terminal.writer());
            try {
                new Console(terminal, session, session.names(), historyFile()).run(address, ShellVersion.number());
                session.closeOutput();
            } finally {
                session.connection().close();
            }
        }
        return ExitCode.OK;
    }

    /** Where the locale knows ASCII only, terminals show UTF-8 all the same; null leaves the choice to the terminal. */
    private static @Nullable Charset terminalEncoding() {
        return Charset.defaultCharset().equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : null;
    }

    /** A terminal that nobody has told its size, as containers and script(1) make them, has no room for a prompt. */
    private static void giveSize(Terminal terminal) {
        Size size = terminal.getSize();
        if (size.getColumns() <= 1 || size.getRows() <= 1) {
            terminal.setSize(Size.of(80, 24));
        }
    }

    private @Nullable Path historyFile() {
        if (display.history == null) {
            return Path.of(System.getProperty("user.home"), ".partita_history");
        }
        return display.history.isEmpty() ? null : Path.of(display.history);
    }

    private DisplaySettings configured(DisplaySettings settings) {
        settings.setFormat(display.format);
        settings.setRawText(display.rawText);
        settings.setExpanded(display.expanded);
        settings.setTiming(display.timing);
        settings.setPlan(display.plan);
        return settings;
    }
}
