package io.partita.shell.transfer;

import io.partita.shell.source.SourceRecord.Item;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes batches over one connection. With auto-commit, what a batch could not write is tried again item by item, so that each failure
 * has its own reason and line. In a transaction, the first failure ends the work. One thread writes, and another may stop it.
 */
final class ImportWorker {
    private final Connection connection;
    private final boolean isInTransaction;
    private final ImportOptions options;
    private final JsonColumns json;
    private final boolean canKeepValues;
    private final ImportTally tally;
    private volatile boolean isStopped;
    private @Nullable Statement running;

    ImportWorker(
            Connection connection, ImportOptions options, JsonColumns json, boolean canKeepValues, ImportTally tally)
            throws SQLException {
        this.connection = connection;
        this.isInTransaction = !connection.getAutoCommit();
        this.options = options;
        this.json = json;
        this.canKeepValues = canKeepValues;
        this.tally = tally;
    }

    /** Writes the runs of items that need the same statement, in their order. */
    void write(List<Item> batch) throws SQLException {
        int start = 0;
        for (int end = 1; end <= batch.size() && !isStopped; end++) {
            boolean keepsValues = keepsValues(batch.get(start));
            if (end == batch.size() || keepsValues(batch.get(end)) != keepsValues) {
                try (PreparedStatement insert =
                        connection.prepareStatement(options.conflict().statement(options.table(), keepsValues))) {
                    setRunning(insert);
                    try {
                        write(insert, batch.subList(start, end));
                    } finally {
                        setRunning(null);
                    }
                }
                start = end;
            }
        }
    }

    private synchronized void setRunning(@Nullable Statement statement) {
        running = statement;
    }

    synchronized void stop() throws SQLException {
        isStopped = true;
        if (running != null) {
            running.cancel();
        }
    }

    private boolean keepsValues(Item item) {
        return canKeepValues && item.isAsStored();
    }

    private Map<?, ?> parameter(Item item) {
        return keepsValues(item) ? item.attributes() : json.quoted(item.attributes(), item.isAsStored());
    }

    private void write(PreparedStatement insert, List<Item> batch) {
        int[] counts;
        int added = 0;
        SQLException failure = null;
        try {
            for (; added < batch.size(); added++) {
                insert.setObject(1, parameter(batch.get(added)));
                insert.addBatch();
            }
            counts = insert.executeBatch();
        } catch (SQLException e) {
            failure = e;
            counts = e instanceof BatchUpdateException partial ? partial.getUpdateCounts() : new int[0];
        }
        for (int i = 0; i < batch.size(); i++) {
            if (i < counts.length && counts[i] != Statement.EXECUTE_FAILED) {
                count(counts[i]);
            } else if (!isInTransaction) {
                writeOne(insert, batch.get(i));
            } else if (failure != null) {
                fail(batch.get(added < batch.size() ? added : i), failure);
                isStopped = true;
                return;
            }
        }
    }

    private void writeOne(PreparedStatement insert, Item item) {
        try {
            if (!isStopped) {
                insert.clearBatch();
                insert.setObject(1, parameter(item));
                count(insert.executeUpdate());
            }
        } catch (SQLException e) {
            fail(item, e);
        }
    }

    private void fail(Item item, SQLException failure) {
        if (!isStopped) {
            SQLException own = failure.getNextException() == null ? failure : failure.getNextException();
            tally.failed(item.line(), own.getMessage() + advice(own));
        }
    }

    private void count(int updated) {
        if (updated == 0) {
            tally.skipped();
        } else {
            tally.wrote(1);
        }
    }

    private static String advice(SQLException failure) {
        return switch (String.valueOf(failure.getSQLState())) {
            case "23505" -> "; see --on-conflict";
            case "54P04" -> "; -P atomicStatements=false imports in parts";
            default -> "";
        };
    }
}
