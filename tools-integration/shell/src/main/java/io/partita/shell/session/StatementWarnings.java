package io.partita.shell.session;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports the warnings of a statement when it is closed. Warnings can appear until the last row is read, and they can
 * explain a failure. So the caller opens it in a {@code try} before it executes the statement.
 */
public final class StatementWarnings implements AutoCloseable {
    /** The SQLSTATE of RAISE NOTICE. */
    private static final String NOTICE = "00000";

    private final Statement statement;
    private final Consumer<String> report;
    private @Nullable ResultSet rows;

    public StatementWarnings(Statement statement, Consumer<String> report) {
        this.statement = statement;
        this.report = report;
    }

    /** Returns the result, whose warnings are now reported too. The caller leaves it open; the statement closes it. */
    public ResultSet watch(ResultSet result) {
        rows = result;
        return result;
    }

    @Override
    public void close() throws SQLException {
        List<String> lines = lines(statement.getWarnings());
        if (rows != null && !rows.isClosed()) {
            lines(rows.getWarnings()).stream()
                    .filter(line -> !lines.contains(line))
                    .forEachOrdered(lines::add);
        }
        lines.forEach(report);
    }

    private static List<String> lines(@Nullable SQLWarning first) {
        List<String> lines = new ArrayList<>();
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            String kind = NOTICE.equals(warning.getSQLState()) ? "NOTICE" : "WARNING " + warning.getSQLState();
            lines.add(kind + ": " + warning.getMessage());
        }
        return lines;
    }
}
