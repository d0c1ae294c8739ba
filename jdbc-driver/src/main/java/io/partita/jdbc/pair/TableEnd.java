package io.partita.jdbc.pair;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionSettings;
import io.partita.jdbc.open.StoreLease;
import io.partita.jdbc.result.EditedTable;
import io.partita.planner.catalog.RelationLookup;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.statements.dump.DumpedRows;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.session.SessionOptions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.function.Function;

/** A table of some name in one of two databases. It need not exist. Owns its connection. */
public final class TableEnd implements AutoCloseable {
    private final PartitaConnection connection;
    private final StoreLease lease;
    private final ConnectionSettings settings;
    private final String name;
    private final Function<String, ScanProgress> watching;

    /** Hears how far a scan has come. */
    public interface ScanProgress {
        /** The fraction is negative if the size of the table is unknown. */
        void at(double fraction, long rows);

        void end(long rows);
    }

    interface RowAction {
        void accept(Map<String, AttributeValue> row) throws SQLException;
    }

    public TableEnd(
            Connection opened,
            ConnectionSettings settings,
            StoreLease lease,
            String name,
            Function<String, ScanProgress> watching)
            throws SQLException {
        this.connection = opened.unwrap(PartitaConnection.class);
        this.settings = settings;
        this.lease = lease;
        this.name = name;
        this.watching = watching;
        connection.setProperty(ConnectionProperty.DIALECT, "sql");
        // A paced read may last longer than any snapshot.
        connection.setProperty(ConnectionProperty.SNAPSHOT_AGE, "0");
    }

    Connection connection() {
        return connection;
    }

    SqlCatalog catalog() {
        return lease.engine(settings).catalog();
    }

    SessionOptions options() {
        return settings.options();
    }

    String name() {
        return name;
    }

    boolean exists() {
        return RelationLookup.exists(name, catalog());
    }

    SqlTable table() {
        return RelationLookup.table(name, catalog());
    }

    /** The name in the letter case that the store has. */
    public String storedName() {
        return table().name();
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    boolean isEmpty() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return !statement.executeQuery(query() + " LIMIT 1").next();
        }
    }

    /** Passes on every row as it is stored, with progress under a title. */
    void forEachRow(String title, RowAction action) throws SQLException {
        ScanProgress progress = watching.apply(title);
        long total = table().description().size().items();
        long done = 0;
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query())) {
            while (rows.next()) {
                action.accept(Hidden.without(((AttributeValue.MapValue)
                                rows.unwrap(EditedTable.StoredRow.class).value(0))
                        .entries()));
                done++;
                progress.at(total < done ? -1 : (double) done / total, done);
            }
        } finally {
            progress.end(done);
        }
    }

    private String query() {
        return DumpedRows.wholeItems(table(), "");
    }

    @Override
    public void close() throws SQLException {
        try (lease) {
            connection.close();
        }
    }
}
