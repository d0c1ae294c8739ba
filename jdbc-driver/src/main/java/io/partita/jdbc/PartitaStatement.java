package io.partita.jdbc;

import java.io.Reader;
import java.io.Writer;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** What a statement of this driver says beyond JDBC; {@code statement.unwrap(PartitaStatement.class)}. */
public interface PartitaStatement extends Statement {

    /**
     * What the last execution has consumed so far; it goes on while rows are read. Of a batch, the sum.
     *
     * @throws SQLException if the statement is closed
     */
    ConsumedUnits consumed() throws SQLException;

    /**
     * The same without samples and reads of the catalog, which depend on what the connection knows already.
     *
     * @throws SQLException if the statement is closed
     */
    default ConsumedUnits consumedByPlan() throws SQLException {
        return consumed();
    }

    /**
     * How the last executed statement is executed, as EXPLAIN prints it, with the parameters that it had.
     *
     * @return null if nothing was executed yet, or if the last statement has no plan to explain
     * @throws SQLException if the statement is closed
     */
    @Nullable
    String plan() throws SQLException;

    /** Executes {@code COPY … FROM STDIN} with these rows, and returns their number. The caller closes the reader. */
    long copyIn(String sql, Reader data) throws SQLException;

    /** Executes {@code COPY … TO STDOUT}, and returns the number of rows. The caller closes the writer. */
    long copyOut(String sql, Writer data) throws SQLException;

    /** Takes the progress of statements that read or rewrite all rows of a table, such as ALTER TABLE. */
    @FunctionalInterface
    interface ProgressListener {
        /**
         * Called by the executing thread.
         *
         * @param task such as {@code checking orders}
         * @param total an estimate of all rows
         */
        void at(String task, long rows, long total);
    }

    /** Sets the listener of the next executions. */
    void setProgressListener(ProgressListener listener);
}
