package io.partita.jdbc;

import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionSettings;
import java.io.Writer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** What a connection of this driver says beyond JDBC; {@code connection.unwrap(PartitaConnection.class)}. */
public interface PartitaConnection extends Connection {

    /**
     * The value that a property has on this connection.
     *
     * @throws SQLException if the connection is closed
     */
    String getProperty(ConnectionProperty property) throws SQLException;

    /**
     * Sets a property for the statements that are executed on this connection from now on.
     *
     * @throws SQLException 22023 if the property has no such value
     */
    void setProperty(ConnectionProperty property, String value) throws SQLException;

    /**
     * Finds out what became of a transaction whose commit failed with {@link UnknownOutcomeException}. It sends the same request again,
     * which the store does not do twice; if it had not been done, it may be done now. So this is for a program that wants the
     * transaction to happen. It answers for 9 minutes after the commit, in the same JVM, on any connection of the same URL.
     *
     * @param token of the exception
     * @throws SQLException if the connection is closed
     */
    TransactionOutcome resolve(String token) throws SQLException;

    /**
     * Writes the script of {@code partita dump}. The caller closes the writer, and does not use the connection meanwhile.
     *
     * @param hasRows false for only the definitions
     * @return warnings about what the script does not recreate
     * @throws SQLException 25001 in a transaction; 40001 if a definition has changed meanwhile. The script is then incomplete
     */
    default List<String> dump(Writer script, boolean hasRows, PartitaStatement.ProgressListener progress)
            throws SQLException {
        return dump(script, List.of(), hasRows, progress);
    }

    /**
     * Dumps only some tables, with their types and sequences, and without views.
     *
     * @param tables none for the whole database
     */
    default List<String> dump(
            Writer script, List<String> tables, boolean hasRows, PartitaStatement.ProgressListener progress)
            throws SQLException {
        return new ConnectionDump(unwrap(SessionConnection.class), progress).write(script, tables, hasRows);
    }

    /** The state that a database in memory had. */
    interface SavedDatabase {
        /** Puts its rows, sequences and definitions back. Connections stay open, but none should be in a transaction. */
        void restore() throws SQLException;
    }

    /**
     * Saves what is committed in the database of this connection, so that a test can take its changes back.
     *
     * @throws SQLException 0AP02 unless it is in memory, because a restore would also undo the work of other processes
     */
    default SavedDatabase saveDatabase() throws SQLException {
        return SavedMemory.of(unwrap(SessionConnection.class));
    }

    /**
     * Whether statements run in a transaction: after BEGIN, or because autocommit is off.
     *
     * @throws SQLException if the connection is closed
     */
    default boolean isInTransaction() throws SQLException {
        return !getAutoCommit();
    }

    /** Whether a block comment can contain another one in the present dialect. A tool that splits scripts needs to know that. */
    default boolean nestsComments() throws SQLException {
        return ConnectionSettings.DEFAULT
                .with(ConnectionProperty.DIALECT, getProperty(ConnectionProperty.DIALECT))
                .dialect()
                .isSql();
    }
}
