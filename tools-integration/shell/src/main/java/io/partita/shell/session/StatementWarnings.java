package io.partita.shell.session;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports the warnings of a statement when it is closed. Warnings can appear until the last row is read, and they can
 * explain a failure. So the caller opens it in a {@code try} before it executes the statement.
 */
public final class StatementWarnings implements AutoCloseable {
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
        Set<String> lines = new LinkedHashSet<>();
        collect(statement.getWarnings(), lines);
        if (rows != null && !rows.isClosed()) {
            collect(rows.getWarnings(), lines);
        }
        lines.forEach(report);
    }

    private static void collect(@Nullable SQLWarning first, Set<String> lines) {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            lines.add("WARNING " + warning.getSQLState() + ": " + warning.getMessage());
        }
    }
}
