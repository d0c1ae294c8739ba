package io.partita.shell.transfer;

import io.partita.shell.progress.Progress;
import io.partita.shell.source.SourceRecord.Item;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One worker, and the items that wait for it. For the thread that reads the file. */
final class ImportLane {
    private static final int BATCHES_AHEAD = 4;

    /** How often a thread that waits for the worker looks whether the user has stopped the import. */
    private static final long LOOK_MILLIS = 100;

    private final ImportWorker worker;
    private final int batchItems;
    private final Progress progress;
    private final BlockingQueue<List<Item>> batches = new ArrayBlockingQueue<>(BATCHES_AHEAD);
    private final Future<?> work;
    private List<Item> gathered = new ArrayList<>();

    ImportLane(ImportWorker worker, int batchItems, Progress progress, ExecutorService executor) {
        this.worker = worker;
        this.batchItems = batchItems;
        this.progress = progress;
        this.work = executor.submit(() -> {
            for (List<Item> batch = batches.take(); !batch.isEmpty(); batch = batches.take()) {
                if (!progress.isStopped()) {
                    worker.write(batch);
                }
            }
            return null;
        });
    }

    /** Adds an item; waits while too many are waiting already. */
    void add(Item item) throws SQLException, InterruptedException {
        gathered.add(item);
        if (gathered.size() >= batchItems) {
            send(gathered);
            gathered = new ArrayList<>(batchItems);
        }
    }

    private void send(List<Item> batch) throws SQLException, InterruptedException {
        while (!batches.offer(batch, LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
            hasEnded(0);
        }
    }

    /** Lets the worker write what is left and end; does not wait for it. */
    void finish() throws SQLException, InterruptedException {
        if (!gathered.isEmpty()) {
            send(gathered);
        }
        send(List.of());
    }

    /** Waits for the worker. */
    void awaitEnd() throws SQLException, InterruptedException {
        boolean hasEnded = false;
        while (!hasEnded) {
            hasEnded = hasEnded(LOOK_MILLIS);
        }
    }

    /** The worker may be waiting for a lock, so a stop has to reach its statement. */
    private boolean hasEnded(long millis) throws SQLException, InterruptedException {
        if (progress.isStopped()) {
            worker.stop();
        }
        try {
            work.get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException running) {
            return false;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SQLException failure
                    ? failure
                    : new SQLException(e.getCause().getMessage(), e.getCause());
        }
    }
}
