package io.partita.shell.session;

import io.partita.engine.api.file.OwnerAccess;
import io.partita.jdbc.DirectConnection;
import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.error.Printable;
import io.partita.jdbc.older.OlderDump;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.parser.script.NestedComments;
import io.partita.parser.script.ScriptReader;
import io.partita.shell.encoding.DeclaredEncoding;
import io.partita.shell.encoding.FileName;
import io.partita.shell.encoding.ScriptText;
import io.partita.shell.help.SyntaxHelp;
import io.partita.shell.print.Style;
import io.partita.shell.session.DisplaySettings.Format;
import io.partita.shell.text.CopyLines;
import io.partita.shell.text.ScriptLines;
import io.partita.shell.text.ScriptStep;
import io.partita.shell.text.StatementAssembler;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A conversation with one database: statements and commands in, results out. For one thread, except {@link #cancel}.
 */
public final class Session {
    private static final int DEEPEST_INCLUDE = 16;

    private Connection connection;
    private final DisplaySettings settings;
    private final PrintWriter output;
    private final PrintWriter errors;
    private final StatementRunner runner;
    private final CatalogNames names;
    private @Nullable Charset encoding;
    private boolean continuing;
    private int includes;
    /** Opens the data that follows a COPY in the running script; null at a terminal. */
    private @Nullable Supplier<Reader> followingData;

    private boolean ended;
    private boolean isInOlderDump;

    /**
     * @param connection is closed if {@code \c} replaces it. The caller closes the last {@link #connection}
     * @param errors errors and warnings; may be the output too
     */
    public Session(Connection connection, DisplaySettings settings, PrintWriter output, PrintWriter errors) {
        this.connection = connection;
        this.settings = settings;
        this.output = output;
        this.errors = errors;
        this.runner = new StatementRunner(connection, settings, output, errors, System::nanoTime);
        this.names = new CatalogNames(connection);
    }

    public Connection connection() {
        return connection;
    }

    /** The names in the present database. */
    public CatalogNames names() {
        return names;
    }

    /** Names the database, and the dialect in force. */
    public String description() {
        try {
            PartitaConnection own = connection.unwrap(PartitaConnection.class);
            return "database " + own.getProperty(ConnectionProperty.DATABASE) + ", dialect "
                    + own.getProperty(ConnectionProperty.DIALECT);
        } catch (SQLException closed) {
            return String.valueOf(closed.getMessage());
        }
    }

    /** Whether a script goes on behind a statement that failed. */
    public void setContinuing(boolean newContinuing) {
        continuing = newContinuing;
    }

    /** The encoding of scripts without a byte order mark that the session includes; null for UTF-8. */
    public void setEncoding(@Nullable Charset newEncoding) {
        encoding = newEncoding;
    }

    /** Whether somebody has asked to leave. */
    public boolean hasEnded() {
        return ended;
    }

    /** Whether a transaction is open. A lost connection has none. */
    public boolean isInTransaction() {
        try {
            return connection.unwrap(PartitaConnection.class).isInTransaction();
        } catch (SQLException closed) {
            return false;
        }
    }

    /** Whether comments nest in the present dialect. A lost connection runs nothing either way. */
    public boolean nestsComments() {
        try {
            return connection.unwrap(PartitaConnection.class).nestsComments();
        } catch (SQLException closed) {
            return true;
        }
    }

    /** Closes the file of {@code \o}, if there is one. */
    public void closeOutput() {
        runner.results().closeFile();
    }

    /** Stops the statement that is running; any thread may call it. */
    public void cancel() {
        runner.cancel();
    }

    /** Runs steps that a person has typed. Returns whether all succeeded. */
    public boolean run(List<ScriptStep> steps) {
        return runAll(steps, "");
    }

    /**
     * Runs a script, statement by statement as it is read.
     *
     * @param name put before errors, with the line of the statement
     * @return whether all statements succeeded; without {@link #setContinuing} the first that fails is the last
     */
    public boolean run(BufferedReader script, String name) throws IOException {
        boolean wasInOlderDump = isInOlderDump;
        isInOlderDump = ScriptDialect.isOlderDump(script);
        StatementAssembler assembler = new StatementAssembler(() -> !isInOlderDump && nestsComments());
        Supplier<Reader> outer = followingData;
        followingData = () -> new CopyLines(script, assembler);
        try {
            return ScriptDialect.during(script, connection, () -> run(script, assembler, name));
        } catch (SQLException refused) {
            return complain((name.isEmpty() ? "" : name + ":1: ") + refused.getMessage());
        } finally {
            followingData = outer;
            isInOlderDump = wasInOlderDump;
        }
    }

    private boolean run(BufferedReader script, StatementAssembler assembler, String name) throws IOException {
        boolean good = true;
        while (!ended) {
            List<ScriptStep> steps = ScriptLines.next(script, assembler);
            if (steps == null) {
                break;
            }
            good = runAll(steps, name) && good;
            if (!good && !continuing) {
                return false;
            }
        }
        Optional<ScriptStep> last = ended ? Optional.empty() : assembler.end();
        return (last.isEmpty() || runAll(List.of(last.get()), name)) && good;
    }

    private boolean runAll(List<ScriptStep> steps, String name) {
        boolean good = true;
        for (ScriptStep step : steps) {
            if (ended || (!good && !continuing)) {
                break;
            }
            String place = name.isEmpty() ? "" : name + ":" + step.line() + ": ";
            good = runStep(step, place) && good;
        }
        return good;
    }

    private boolean runStep(ScriptStep step, String place) {
        if (step instanceof ScriptStep.Statement statement) {
            Optional<String> text =
                    isInOlderDump ? OlderDump.translated(statement.text()) : Optional.of(statement.text());
            return text.isEmpty() || runStatement(text.get(), place);
        } else if (step instanceof ScriptStep.TooLong) {
            return complain(
                    place + "ERROR 42601: the statement has more than the " + StatementAssembler.MAX_LENGTH
                            + " characters that it may have, comments included; split it, or look for a missing semicolon or closing quote");
        }
        ScriptStep.Command command = (ScriptStep.Command) step;
        String[] words = withoutSemicolon(command.text()).split("\\s+", 2);
        if (words[0].equals("\\restrict") || words[0].equals("\\unrestrict")) {
            // pg_dump writes these so that psql runs no program that a dump names. This shell has no such command.
            return true;
        }
        Optional<ShellCommand> found = ShellCommand.of(words[0]);
        if (found.isEmpty()) {
            return complain(place + "there is no command " + words[0] + ShellCommand.adviceFor(words[0]));
        }
        boolean good = runCommand(found.get(), words.length > 1 ? words[1] : "", place);
        output.flush();
        return good;
    }

    private boolean runStatement(String written, String place) {
        String flat = NestedComments.flatten(written);
        String text = flat.equals(written) || nestsComments() ? flat : written;
        String word = new ScriptReader(text).nextWord();
        if (word.equals("SET") && followingData != null && DeclaredEncoding.isDeclaredBy(text)) {
            return true;
        }
        Optional<CopyCommand> copy =
                word.equals("COPY") ? CopyCommand.of(text).filter(each -> each.file() == null) : Optional.empty();
        return copy.isPresent() ? copy(copy.get(), place) : runner.run(text, place);
    }

    private static String withoutSemicolon(String text) {
        return text.endsWith(";") ? text.substring(0, text.length() - 1).stripTrailing() : text;
    }

    private boolean runCommand(ShellCommand command, String argument, String place) {
        switch (command) {
            case HELP -> output.println(ShellCommand.help());
            case SYNTAX -> {
                return argument.isEmpty() ? runCommand(ShellCommand.HELP, "", place) : syntax(argument, place);
            }
            case OUTPUT -> {
                return redirect(argument, place);
            }
            case MOST_ROWS -> {
                if (!argument.matches("off|[1-9][0-9]{0,4}")) {
                    return complain(place + "\\maxrows takes a number from 1 to 99999, or off");
                }
                settings.setMostRows(argument.equals("off") ? 0 : Integer.parseInt(argument));
            }
            case EDIT -> {
                return complain(place + "\\e works only when you type it alone at the prompt");
            }
            case QUIT -> ended = true;
            case DESCRIBE -> {
                return describe(argument, place);
            }
            case TABLES, VIEWS -> {
                return runner.run("SHOW " + command.name() + like(argument), place);
            }
            case INDEXES -> {
                return runner.run(argument.isEmpty() ? "SHOW INDEXES" : "SHOW INDEXES ON " + argument, place);
            }
            case CONNECT -> {
                return connect(argument, place);
            }
            case DATABASES -> {
                return argument.isEmpty()
                        ? listDatabases(place)
                        : complain(place + command.word() + " takes no argument");
            }
            case SEQUENCES -> {
                return argument.isEmpty()
                        ? runner.run("SHOW SEQUENCES", place)
                        : complain(place + command.word() + " takes no argument");
            }
            case FUNCTIONS -> {
                return runner.run("SHOW FUNCTIONS LIKE '" + argument.replace("'", "''") + "%'", place);
            }
            case COPY -> {
                return CopyCommand.of("COPY " + argument)
                        .map(copy -> copy(copy, place))
                        .orElseGet(() -> complain(
                                place + "\\copy needs a table and a file: \\copy orders FROM 'orders.csv' CSV HEADER"));
            }
            case INCLUDE -> {
                return include(argument, place);
            }
            case FORMAT -> {
                return format(argument, place);
            }
            case EXPANDED, TIMING, PLAN -> {
                return toggle(command, argument, place);
            }
        }
        return true;
    }

    /** The dialect partiql lacks the statement. */
    private boolean listDatabases(String place) {
        try {
            return ScriptDialect.inSql(connection, () -> runner.run("SHOW DATABASES", place));
        } catch (IOException | SQLException lost) {
            return complain(place + lost.getMessage());
        }
    }

    private boolean connect(String argument, String place) {
        String refusal = argument.isEmpty() ? null : change(argument.replaceFirst("^(['\"])(.+)\\1$", "$2"));
        if (refusal != null) {
            // The rest of a script is meant for the other database, so it must not run in this one.
            ended = followingData != null && continuing;
            return complain(place + refusal);
        } else if (argument.isEmpty() || settings.isForPeople()) {
            output.println(description());
        }
        return true;
    }

    /** Returns why the session stays in its database, or null. */
    private @Nullable String change(String database) {
        if (database.matches(".*[\\s/:].*")) {
            return "\\c takes only the name of a database, which \\l lists; another server or user needs another shell";
        } else if (isInTransaction()) {
            return "\\c would lose the open transaction; COMMIT or ROLLBACK first";
        }
        try {
            Connection before = connection;
            connection = DirectConnection.beside(before, database);
            runner.use(connection);
            names.use(connection);
            before.close();
            return null;
        } catch (SQLException refused) {
            return "ERROR " + refused.getSQLState() + ": " + refused.getMessage();
        }
    }

    private boolean syntax(String subject, String place) {
        try {
            SyntaxHelp help = SyntaxHelp.ofBundledManual();
            Optional<String> text = help.about(subject);
            text.ifPresent(output::print);
            return text.isPresent()
                    || complain(place + "there is no statement " + subject
                            + "; \\df lists functions, and statements begin with:\n"
                            + help.statements().stripTrailing());
        } catch (IOException e) {
            return complain(place + "cannot read the manual in partita.jar: " + e.getMessage());
        }
    }

    private boolean redirect(String argument, String place) {
        String file = argument.replaceFirst("^(['\"])(.+)\\1$", "$2");
        try {
            if (argument.startsWith("|")) {
                return complain(place + "\\o starts no program; pipe the output of partita sql -e instead");
            } else if (file.isEmpty()) {
                closeOutput();
            } else {
                runner.results().sendTo(FileName.path(file));
            }
            return true;
        } catch (NoSuchFileException e) {
            return complain(place + "there is no folder for " + file);
        } catch (IOException | InvalidPathException e) {
            return complain(place + "cannot write " + e.getMessage());
        }
    }

    /** Translates a pattern of psql, which has * and ? as wildcards and may be in quotes. */
    private static String like(String pattern) {
        String like =
                pattern.replace("\"", "").replace("'", "''").replace('*', '%').replace('?', '_');
        return pattern.isEmpty() ? "" : " LIKE '" + like + "'";
    }

    private boolean toggle(ShellCommand command, String argument, String place) {
        if (!argument.isEmpty() && !argument.equals("on") && !argument.equals("off")) {
            return complain(place + command.word() + " takes on or off");
        }
        switch (command) {
            case EXPANDED -> settings.setExpanded(toggled(argument, settings.expanded(), "expanded output"));
            case TIMING -> settings.setTiming(toggled(argument, settings.timing(), "timing"));
            default -> settings.setPlan(toggled(argument, settings.plan(), "plan"));
        }
        return true;
    }

    private boolean describe(String table, String place) {
        if (table.isEmpty()) {
            return runner.run("SHOW TABLES", place) && (names.views().isEmpty() || runner.run("SHOW VIEWS", place));
        }
        List<String> statements = names.isView(table)
                ? List.of("DESCRIBE ", "SHOW CREATE VIEW ")
                : List.of("DESCRIBE ", "SHOW INDEXES ON ", "SHOW CREATE TABLE ");
        return statements.stream().allMatch(statement -> runner.run(statement + table, place));
    }

    private boolean copy(CopyCommand copy, String place) {
        String file = copy.file();
        try {
            if (!copy.loads()) {
                return file == null
                        ? runner.copyOut(copy.statement(), runner.results().writer(), place)
                        : copyToFile(copy.statement(), FileName.path(file), place);
            } else if (file == null && followingData == null) {
                return complain(
                        place
                                + "the rows of COPY FROM STDIN follow it in a script; for a file, write \\copy TABLE FROM 'FILE'");
            }
            try (Reader data =
                    file == null ? followingData.get() : ScriptText.open(FileName.existing(file), encoding)) {
                return runner.copyIn(copy.statement(), data, place);
            }
        } catch (NoSuchFileException e) {
            return complain(place + "there is no " + (copy.loads() ? "file " : "folder for ") + file);
        } catch (IOException | InvalidPathException e) {
            return complain(place + "COPY cannot use " + (file == null ? "its data" : file) + ": " + e.getMessage());
        }
    }

    private boolean copyToFile(String statement, Path file, String place) throws IOException {
        try (Writer data = OwnerAccess.newWriter(file)) {
            return runner.copyOut(statement, data, place);
        }
    }

    private boolean include(String argument, String place) {
        if (argument.isEmpty()) {
            return complain(place + "\\i needs a file name");
        }
        if (includes >= DEEPEST_INCLUDE) {
            return complain(place + "scripts include each other more than " + DEEPEST_INCLUDE + " levels deep");
        }
        includes++;
        try (BufferedReader script = ScriptText.open(FileName.existing(argument), encoding)) {
            return run(script, argument);
        } catch (NoSuchFileException e) {
            return complain(place + "there is no file " + argument);
        } catch (IOException | InvalidPathException e) {
            return complain(place + "cannot read " + argument + ": " + e.getMessage());
        } finally {
            includes--;
        }
    }

    private boolean format(String argument, String place) {
        for (Format format : Format.values()) {
            if (format.name().equals(argument.toUpperCase(Locale.ROOT))) {
                settings.setFormat(format);
                return true;
            }
        }
        return complain(place + "\\format takes table, csv or json");
    }

    private boolean toggled(String argument, boolean before, String what) {
        boolean now = argument.isEmpty() ? !before : argument.equals("on");
        if (settings.isForPeople()) {
            output.println(what + " is " + (now ? "on" : "off"));
        }
        return now;
    }

    private boolean complain(String message) {
        String text = Printable.lines(message);
        output.flush();
        errors.println(settings.styled() ? Style.red(text) : text);
        errors.flush();
        return false;
    }
}
