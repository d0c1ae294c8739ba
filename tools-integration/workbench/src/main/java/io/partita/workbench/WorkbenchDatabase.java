package io.partita.workbench;

import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.sql.Connection;
import java.sql.SQLException;

/** What the workbench needs of its database. Safe for any number of threads. */
public interface WorkbenchDatabase {

    /** The JDBC URL, whose properties may hold secrets. */
    String url();

    Connection connect() throws SQLException;

    /**
     * Writes the records of a file into a table, and returns a summary for people.
     *
     * @param name of the file, which may show its format
     * @param size in bytes, or -1
     */
    String importFile(String table, String name, InputStream content, long size, PageProgress progress)
            throws SQLException, IOException, InterruptedException;

    /** Writes all items of a table, in a format of {@code partita export}. */
    void export(String table, String format, Writer output, PageProgress progress) throws SQLException, IOException;
}
