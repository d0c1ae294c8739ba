package io.partita.engine.api.background;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Gathers rows into batches, and writes each batch on another thread while the caller gathers the next. Batches keep their order. For one thread; must be closed. */
public final class WriteBehind<T> implements AutoCloseable {
    private static final long BATCH_BYTES = 2 << 20;

    private final Executor executor;
    private final @Nullable Runnable pause;
    private final int batchRows;
    private final Writer<T> writer;
    private List<T> batch = new ArrayList<>();
    private long bytes;
    private @Nullable BatchTask underWay;

    /** Writes a batch on any thread, and returns what the caller's thread has to do before the next batch is written. */
    public interface Writer<T> {
        Runnable write(List<T> batch);
    }

    /** The caller writes a batch itself if the executor has not begun it in time. */
    public WriteBehind(Executor executor, int batchRows, Writer<T> writer) {
        this(executor, batchRows, writer, null);
    }

    /** @param pause waits a moment, for a host whose threads may block in no other way */
    public WriteBehind(Executor executor, int batchRows, Writer<T> writer, @Nullable Runnable pause) {
        this.executor = executor;
        this.batchRows = batchRows;
        this.writer = writer;
        this.pause = pause;
    }

    /** Adds a row. It may throw the failure of an earlier batch. */
    public void add(T row, long rowBytes) {
        batch.add(row);
        bytes += rowBytes;
        if (batch.size() >= batchRows || bytes >= BATCH_BYTES) {
            underWay = new BatchTask(take());
            try {
                executor.execute(underWay);
            } catch (RejectedExecutionException closing) {
                finishLast();
            }
        }
    }

    /** Returns when all rows so far are written. */
    public void flush() {
        List<T> rest = take();
        if (!rest.isEmpty()) {
            writer.write(rest).run();
        }
    }

    private List<T> take() {
        finishLast();
        List<T> gathered = batch;
        batch = new ArrayList<>();
        bytes = 0;
        return gathered;
    }

    private void finishLast() {
        BatchTask last = underWay;
        underWay = null;
        if (last != null) {
            last.run();
            last.await().run();
        }
    }

    /** Drops what has not been begun, and waits for the batch that has, so that no write comes after a rollback. */
    @Override
    public void close() {
        BatchTask last = underWay;
        underWay = null;
        if (last != null && last.isTaken.getAndSet(true)) {
            Runnable unused = last.await();
        }
    }

    private final class BatchTask implements Runnable {
        private final List<T> rows;
        private final AtomicBoolean isTaken = new AtomicBoolean();
        private final CompletableFuture<Runnable> sequel = new CompletableFuture<>();

        BatchTask(List<T> rows) {
            this.rows = rows;
        }

        @Override
        public void run() {
            if (!isTaken.getAndSet(true)) {
                try {
                    sequel.complete(writer.write(rows));
                } catch (RuntimeException | Error failure) {
                    sequel.complete(() -> {
                        throw failure;
                    });
                }
            }
        }

        Runnable await() {
            while (pause != null && !sequel.isDone()) {
                pause.run();
            }
            return sequel.join();
        }
    }
}
