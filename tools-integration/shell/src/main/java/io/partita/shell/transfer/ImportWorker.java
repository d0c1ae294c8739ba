package io.partita.shell.transfer;

import io.partita.shell.source.SourceRecord.Item;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Writes batches over a connection of its own, until it takes an empty one. What a batch could not write is tried
 * again item by item, so that each failure is found and is reported with its own reason and line.
 */
final class ImportWorker implements Runnable {
    private final Connection connection;
    private final ImportOptions options;
    private final JsonColumns json;
    private final BlockingQueue<List<Item>> batches;
    private final ImportTally tally;
    private @Nullable Boolean canKeepValues;

    ImportWorker(
            Connection connection,
            ImportOptions options,
            JsonColumns json,
            BlockingQueue<List<Item>> batches,
            ImportTally tally) {
        this.connection = connection;
        this.options = options;
        this.json = json;
        this.batches = batches;
        this.tally = tally;
    }

    @Override
    public void run() {
        try {
            for (List<Item> batch = batches.take(); !batch.isEmpty(); batch = batches.take()) {
                write(batch);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (SQLException e) {
            throw new IllegalStateException("cannot write to " + options.table() + ": " + e.getMessage(), e);
        }
    }

    /** Writes the runs of items that need the same statement, in their order. */
    private void write(List<Item> batch) throws SQLException {
        int start = 0;
        for (int end = 1; end <= batch.size(); end++) {
            boolean keepsValues = keepsValues(batch.get(start));
            if (end == batch.size() || keepsValues(batch.get(end)) != keepsValues) {
                try (PreparedStatement insert =
                        connection.prepareStatement(options.conflict().statement(options.table(), keepsValues))) {
                    write(insert, batch.subList(start, end));
                }
                start = end;
            }
        }
    }

    private boolean keepsValues(Item item) throws SQLException {
        if (item.isAsStored() && canKeepValues == null) {
            canKeepValues = ConvertedValues.canStay(connection, options.table());
        }
        return item.isAsStored() && Boolean.TRUE.equals(canKeepValues);
    }

    private Map<?, ?> parameter(Item item) throws SQLException {
        return keepsValues(item) ? item.attributes() : json.quoted(item.attributes());
    }

    private void write(PreparedStatement insert, List<Item> batch) {
        int[] counts;
        try {
            for (Item item : batch) {
                insert.setObject(1, parameter(item));
                insert.addBatch();
            }
            counts = insert.executeBatch();
        } catch (BatchUpdateException e) {
            counts = e.getUpdateCounts();
        } catch (SQLException e) {
            counts = new int[0];
        }
        for (int i = 0; i < batch.size(); i++) {
            if (i < counts.length && counts[i] != Statement.EXECUTE_FAILED) {
                count(counts[i]);
            } else {
                writeOne(insert, batch.get(i));
            }
        }
    }

    private void writeOne(PreparedStatement insert, Item item) {
        try {
            insert.clearBatch();
            insert.setObject(1, parameter(item));
            count(insert.executeUpdate());
        } catch (SQLException e) {
            tally.failed(item.line(), e.getMessage() + advice(e));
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
        return "23505".equals(failure.getSQLState()) ? "; see --on-conflict" : "";
    }
}
