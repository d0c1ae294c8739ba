package io.partita.workbench;

import io.partita.engine.api.CallerRights;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the workbench needs of its database. Safe for any number of threads. */
public interface WorkbenchDatabase {

    /** The JDBC URL, whose properties may hold secrets. */
    String url();

    /** That of its connections. */
    String dialect();

    boolean nestsComments();

    Connection connect() throws SQLException;

    /** The rights of the database's user on a table, by its stored name, or with null on any table. */
    CallerRights rights(@Nullable String table) throws SQLException;

    /** Reads a whole file for a table, or with an empty name for a new one. It writes nothing. */
    FilePreview preview(String table, UploadedFile file, PageProgress progress) throws SQLException, IOException;

    /**
     * Where the records of a file go.
     *
     * @param primaryKey of the table to create; null if the table exists
     * @param conflict what happens to a record whose key exists: fail, skip or replace
     * @param leavesOutFailures whether the other records are written if some fail
     */
    record Import(String table, @Nullable List<String> primaryKey, String conflict, boolean leavesOutFailures) {}

    /**
     * What an import did.
     *
     * @param summary for people
     */
    record Imported(String summary, boolean isComplete) {}

    Imported importFile(Import target, UploadedFile file, PageProgress progress)
            throws SQLException, IOException, InterruptedException;

    /**
     * What to export: a whole table, the rows of a query, or with both the whole items that a query selects from that table.
     *
     * @param table or empty
     * @param query or empty
     * @param format one of {@code partita export}
     */
    record Export(String table, String query, String format) {}

    void export(Connection connection, Export export, OutputStream output, PageProgress progress)
            throws SQLException, IOException;
}
