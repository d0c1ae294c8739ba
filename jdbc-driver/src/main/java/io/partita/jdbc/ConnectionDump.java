package io.partita.jdbc;

import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.statements.dump.DatabaseDump;
import io.partita.planner.statements.dump.DumpedPart;
import io.partita.planner.values.session.TemporaryView;
import java.io.IOException;
import java.io.Writer;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;

/** The way of one dump to its connection. It reads all rows in one read-only transaction. */
record ConnectionDump(SessionConnection connection, PartitaStatement.ProgressListener progress)
        implements DatabaseDump.Source<SQLException> {

    List<String> write(Writer script, List<String> tables, boolean hasRows) throws SQLException {
        if (connection.isInTransaction()) {
            throw SqlErrors.of(
                    SqlState.TRANSACTION_IN_PROGRESS,
                    "a dump is a transaction of its own; end this one first, and turn autocommit on");
        }
        if (!connection.options().temporarySchema().isEmpty()) {
            throw SqlErrors.of(
                    SqlState.INVALID_VALUE, "temporary tables may hide those of a dump; use another connection");
        }
        String dialect = connection.getProperty(ConnectionProperty.DIALECT);
        connection.setProperty(ConnectionProperty.DIALECT, "sql");
        // A temporary view may hide a table.
        List<TemporaryView> views = connection.options().temporaryViews();
        connection.transactions().settings().setViews(List.of(), false);
        try {
            SqlCatalog catalog = connection.engine().catalog();
            if (catalog.isOnEngine()) {
                execute("START TRANSACTION READ ONLY");
            }
            return new DatabaseDump<>(catalog, connection.options(), this, script)
                    .write(DumpedPart.of(tables, catalog), hasRows);
        } catch (IOException failure) {
            throw SqlErrors.of(SqlState.STREAM_FAILED, "cannot write the dump: " + failure.getMessage(), failure);
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        } finally {
            if (!connection.isClosed()) {
                execute("ROLLBACK");
                connection.transactions().settings().setViews(views, false);
                connection.setProperty(ConnectionProperty.DIALECT, dialect);
            }
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void read(String query, DatabaseDump.ValueAction action) throws SQLException, IOException {
        try (Statement statement = connection.createStatement();
                ResultSetValues rows = (ResultSetValues) statement.executeQuery(query)) {
            while (rows.next()) {
                action.accept(Objects.requireNonNull(rows.read(1)));
            }
        }
    }

    @Override
    public void at(long rows, long total) {
        progress.at("dumping", rows, total);
    }
}
