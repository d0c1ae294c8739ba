package io.partita.shell.session;

import io.partita.jdbc.ConsumedUnits;
import io.partita.jdbc.PartitaStatement;
import io.partita.jdbc.error.Printable;
import io.partita.parser.script.ScriptReader;
import io.partita.shell.print.Cell;
import io.partita.shell.print.RowPrinter;
import io.partita.shell.print.Style;
import io.partita.shell.text.FailureText;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Executes statements and shows what comes of them. For one thread; any thread may cancel. */
final class StatementRunner {
    private static final Set<String> DESCRIPTIONS = Set.of("EXPLAIN", "SHOW", "DESCRIBE", "DESC");
    private static final Set<String> WRITES = Set.of(
            "INSERT", "UPSERT", "REPLACE", "UPDATE", "DELETE", "MERGE", "WITH", "TRUNCATE", "FROM", "COPY", "REPAIR");
    /** What EXPLAIN and SHOW CREATE TABLE call the column that holds lines of text. */
    private static final Set<String> TEXT_COLUMNS = Set.of("plan", "statement");

    /** A query that waits for changes. A mistaken match only makes the columns of a table narrower. */
    private static final Pattern FOLLOWING = Pattern.compile("(?i)\\bFOLLOW\\b");

    private Connection connection;
    private final DisplaySettings settings;
    private final PrintWriter output;
    private final PrintWriter errors;
    private final ResultOutput results;
    private final LongSupplier nanoseconds;
    private volatile @Nullable Statement running;

    StatementRunner(
            Connection connection,
            DisplaySettings settings,
            PrintWriter output,
            PrintWriter errors,
            LongSupplier nanoseconds) {
        this.connection = connection;
        this.settings = settings;
        this.output = output;
        this.errors = errors;
        this.results = new ResultOutput(output, settings);
        this.nanoseconds = nanoseconds;
    }

    /**
     * Executes a statement.
     *
     * @param place put before an error, to find the statement in a script; may be empty
     * @return whether it succeeded
     */
    boolean run(String text, String place) {
        return run(text, place, statement -> statement.execute(text));
    }

    /** The same for COPY FROM STDIN. */
    boolean copyIn(String text, Reader data, String place) {
        return run(text, place, statement -> {
            statement.copyIn(text, data);
            return false;
        });
    }

    /** The same for COPY TO STDOUT. It shows no count, which could be taken for data. */
    boolean copyOut(String text, Writer data, String place) {
        return run(text, place, statement -> {
            statement.copyOut(text, data);
            return false;
        });
    }

    /** Executes a statement, and returns whether it has rows to show. */
    @FunctionalInterface
    private interface StatementCall {
        boolean execute(PartitaStatement statement) throws SQLException;
    }

    private boolean run(String text, String place, StatementCall call) {
        long start = nanoseconds.getAsLong();
        try (Statement statement = connection.createStatement()) {
            running = statement;
            try (StatementWarnings warnings = new StatementWarnings(statement, this::warn)) {
                if (execute(statement.unwrap(PartitaStatement.class), call)) {
                    showRows(text, warnings.watch(statement.getResultSet()));
                } else {
                    showCount(text, statement.getLargeUpdateCount());
                }
            }
            showCost(statement, (nanoseconds.getAsLong() - start) / 1e6);
            if (results.hasFailed()) {
                results.closeFile();
                fail(place + "ERROR: the file of \\o is incomplete, and was closed; check the free space of the disk");
                return false;
            }
            return true;
        } catch (SQLException e) {
            fail(place + FailureText.of(e, text));
            return false;
        } catch (RuntimeException e) {
            fail(place + "ERROR: Partita failed unexpectedly; please report this: " + e);
            return false;
        } finally {
            running = null;
            output.flush();
        }
    }

    private static boolean execute(PartitaStatement statement, StatementCall call) throws SQLException {
        try (StatementProgress progress = new StatementProgress()) {
            statement.setProgressListener(progress);
            return call.execute(statement);
        }
    }

    ResultOutput results() {
        return results;
    }

    /** Stops the statement that is running, if there is one. */
    void cancel() {
        Statement statement = running;
        if (statement != null) {
            try {
                statement.cancel();
            } catch (SQLException e) {
                fail("ERROR: cannot cancel: " + e.getMessage());
            }
        }
    }

    private void showRows(String text, ResultSet rows) throws SQLException {
        CellReader reader = new CellReader(rows);
        List<String> labels = reader.labels();
        String last = labels.get(labels.size() - 1);
        if (settings.isForPeople()
                && DESCRIPTIONS.contains(new ScriptReader(text).nextWord())
                && (TEXT_COLUMNS.contains(last) || labels.contains("left_out"))) {
            if (labels.contains("left_out")) {
                showProposals(rows);
            } else {
                showLines(rows, labels.size());
            }
            return;
        }
        boolean follows = FOLLOWING.matcher(text).find();
        RowPrinter printer = settings.printer(
                results.writer(), !follows && !DESCRIPTIONS.contains(new ScriptReader(text).nextWord()));
        printer.columns(labels);
        long count = 0;
        Set<Cell.Kind> ofDriver = spelledByDriver();
        while (rows.next()) {
            printer.row(reader.driverCells(ofDriver));
            count++;
            if (follows) {
                printer.flush();
                // This flushes the output. A reader that has gone, such as head, ends the query.
                if (results.writer().checkError()) {
                    break;
                }
            }
        }
        printer.end();
        printer.notes().forEach(this::warn);
        if (settings.isForPeople()) {
            results.writer().println("(" + counted(count, "row") + ")");
        }
    }

    /** Prints the views of SHOW ENTITIES as a script. */
    private void showProposals(ResultSet rows) throws SQLException {
        while (rows.next()) {
            results.writer()
                    .println("-- " + counted(rows.getLong("sampled_rows"), "row") + " of the sample, "
                            + rows.getLong("left_out") + " left out");
            rows.getString("notes").lines().forEach(note -> results.writer().println("-- " + Printable.lines(note)));
            results.writer().println(rows.getString("statement") + ";");
        }
    }

    private void showLines(ResultSet rows, int column) throws SQLException {
        while (rows.next()) {
            results.writer().println(rows.getString(column));
        }
    }

    private void showCount(String text, long count) {
        if (!settings.isForPeople() || count < 0) {
            return;
        }
        if (!WRITES.contains(new ScriptReader(text).nextWord())) {
            output.println("OK");
        } else {
            output.println("OK, " + counted(count, "row"));
        }
    }

    private void warn(String message) {
        String text = Printable.lines(message);
        output.flush();
        errors.println(settings.styled() ? Style.yellow(text) : text);
        errors.flush();
    }

    private void showCost(Statement statement, double milliseconds) throws SQLException {
        if (settings.timing()) {
            ConsumedUnits units = statement.unwrap(PartitaStatement.class).consumed();
            dim(String.format(
                    Locale.ROOT,
                    "Time: %,.1f ms, %s, %s, %s, %s read, %,d returned",
                    milliseconds,
                    counted(units.readUnits(), "read unit"),
                    counted(units.writeUnits(), "write unit"),
                    counted(units.requests(), "request"),
                    counted(units.itemsRead(), "item"),
                    units.itemsReturned()));
        }
        if (settings.plan()) {
            String plan = statement.unwrap(PartitaStatement.class).plan();
            dim(plan == null ? "(no plan)" : plan.stripTrailing());
        }
    }

    private static String counted(Number count, String noun) {
        return number(count.doubleValue()) + " " + noun + (count.doubleValue() == 1 ? "" : "s");
    }

    private static String number(double units) {
        return units == Math.rint(units)
                ? String.format(Locale.ROOT, "%,.0f", units)
                : String.format(Locale.ROOT, "%,.1f", units);
    }

    private void dim(String text) {
        PrintWriter target = settings.isForPeople() ? output : errors;
        text.lines().forEach(line -> target.println(settings.styled() ? Style.dim(line) : line));
        target.flush();
    }

    private void fail(String message) {
        String text = Printable.lines(message);
        output.flush();
        errors.println(settings.styled() ? Style.red(text) : text);
        errors.flush();
    }

    void use(Connection other) {
        connection = other;
    }

    /** A decimal may have a scale. The other spellings of PostgreSQL are only for people, because JSON could not hold them. */
    private Set<Cell.Kind> spelledByDriver() throws SQLException {
        if (!connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
            return Set.of(Cell.Kind.NUMBER);
        }
        return settings.isForPeople() ? Set.of(Cell.Kind.NUMBER, Cell.Kind.DOCUMENT, Cell.Kind.BINARY) : Set.of();
    }
}
