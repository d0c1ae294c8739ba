package io.partita.engine.partitions.load.job;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDescription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Puts many items into a table, a batch at a time, and repeats the puts that may succeed later. A batch is written while the next is gathered. For one thread. */
public final class ItemLoader implements Consumer<Item> {
    private static final int BATCH_ITEMS = 2_000;
    private static final int BATCH_BYTES = 4 << 20;
    private static final int MOST_ATTEMPTS = 20;

    private final ItemStore store;
    private final String table;
    private final WriteOptions options;
    private final Consumer<Duration> pause;
    private final Executor writer;
    private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);
    private List<WriteRequest> batch = new ArrayList<>();
    private int bytes;

    /** The puts carry the table's schema version. So one that arrives late is refused once the table has its final name. */
    public ItemLoader(ItemStore store, TableDescription table, Consumer<Duration> pause, Executor writer) {
        this.store = store;
        this.table = table.name();
        this.options = WriteOptions.DEFAULT.withSchemaVersion(
                table.schemaStatus().guardsWrites() ? table.schemaStatus().version() : 0);
        this.pause = pause;
        this.writer = writer;
    }

    @Override
    public void accept(Item item) {
        batch.add(new WriteRequest.Put(table, item, options));
        bytes += item.sizeBytes();
        if (batch.size() == BATCH_ITEMS || bytes >= BATCH_BYTES) {
            List<WriteRequest> full = take();
            writing = CompletableFuture.runAsync(() -> write(full), writer);
        }
    }

    /** Returns when all items are durable. */
    public void flush() {
        write(take());
    }

    /** Returns when no batch is being written, whatever has become of the last one. */
    void settle() {
        while (!writing.isDone()) {
            pause.accept(Duration.ofMillis(1));
        }
    }

    /** Takes the gathered puts once the earlier ones are durable, so that the last put of a key wins. */
    private List<WriteRequest> take() {
        settle();
        try {
            writing.join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
        List<WriteRequest> gathered = batch;
        batch = new ArrayList<>();
        bytes = 0;
        return gathered;
    }

    private void write(List<WriteRequest> puts) {
        List<WriteRequest> left = puts;
        for (int attempt = 1; !left.isEmpty(); attempt++) {
            List<WriteOutcome> outcomes = store.writeEach(left);
            List<WriteRequest> again = new ArrayList<>();
            for (int i = 0; i < outcomes.size(); i++) {
                if (outcomes.get(i) instanceof WriteOutcome.Failed failed) {
                    if (!mayPass(failed.failure()) || attempt == MOST_ATTEMPTS) {
                        throw failed.failure();
                    }
                    again.add(left.get(i));
                }
            }
            left = again;
            if (!again.isEmpty()) {
                pause.accept(Duration.ofMillis(50L * attempt));
            }
        }
    }

    /** Whether work that can be done twice may succeed at another attempt. */
    static boolean mayPass(StoreException failure) {
        return failure.code().retry() == ErrorCode.Retry.LATER
                || failure.code() == ErrorCode.UNKNOWN_OUTCOME
                || failure.code() == ErrorCode.SNAPSHOT_GONE;
    }
}
