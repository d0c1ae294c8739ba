package io.partita.engine.partitions.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.FaultyStore;
import io.partita.engine.partitions.embedded.EmbeddedOptions;
import io.partita.engine.partitions.embedded.EmbeddedStore;
import io.partita.tck.fixtures.MemoryObjects;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;

/** A database with an archive, whose clock a test sets and whose rounds it runs. */
final class BackupBench implements AutoCloseable {
    static final String TABLE = "table";

    final MemoryObjects archive = new MemoryObjects();
    final FaultyStore disk = new FaultyStore();
    private final EmbeddedOptions options;
    private final Supplier<ScheduledExecutorService> background;
    volatile Instant now = Instant.parse("2026-05-17T00:00:00Z");
    ItemStore store;
    private int restores;

    BackupBench(long maxBacklogBytes) {
        this(maxBacklogBytes, EmbeddedOptions.DEFAULT, Executors::newSingleThreadScheduledExecutor);
    }

    BackupBench(long maxBacklogBytes, EmbeddedOptions others, Supplier<ScheduledExecutorService> background) {
        this.options = others.withArchive(new ArchiveOptions(archive, Duration.ofDays(1), maxBacklogBytes));
        this.background = background;
        this.store = open();
        store.createTable(TableDefinition.of(TABLE, Samples.PK));
    }

    BackupBench() {
        this(Long.MAX_VALUE);
    }

    private ItemStore open() {
        return EmbeddedStore.open(disk, options, () -> now, background.get(), Runnable::run);
    }

    /** Closes the database, does something, and opens it again. */
    void restart(Runnable meanwhile) {
        store.close();
        meanwhile.run();
        store = open();
    }

    BackupService service() {
        return (BackupService) store.backups();
    }

    /** Lets time pass, and returns a time in the middle of it. */
    Instant pass(Duration time) {
        now = now.plus(time);
        return now.minus(time.dividedBy(2));
    }

    Instant tick() {
        return pass(Duration.ofSeconds(2));
    }

    void put(Item item) {
        store.write(new WriteRequest.Put(TABLE, item, WriteOptions.DEFAULT));
    }

    /** Writes an item and archives it, and returns a time after the write. */
    Instant archived(Item item) {
        put(item);
        Instant after = tick();
        service().archive();
        return after;
    }

    List<Item> scan(String table) {
        return scan(table, null, ReadOptions.DEFAULT);
    }

    List<Item> scan(String table, @Nullable String index, ReadOptions first) {
        List<Item> items = new ArrayList<>();
        for (ReadOptions next = first; ; ) {
            Page page = store.scan(new ScanRequest(table, index, 0, 1, next));
            items.addAll(page.items());
            if (page.lastKey() == null) {
                return items;
            }
            next = next.startingAfter(page.lastKey());
        }
    }

    List<Item> restoredAt(@Nullable Instant time) {
        String target = "restored" + restores++;
        service().restore(RestoreRequest.at(TABLE, time, target));
        await(Job.Kind.RESTORE, target);
        List<Item> items = scan(target);
        store.deleteTable(target);
        return items;
    }

    long await(Job.Kind kind, String table) {
        return service().await(kind, table, "", items -> {});
    }

    long verify() {
        service().verify(TABLE);
        return await(Job.Kind.VERIFY, TABLE);
    }

    /** The keys in the archive that have a part and an end, in order. */
    List<String> keys(String part, String end) {
        return archive.objects().keySet().stream()
                .filter(key -> key.contains(part) && key.endsWith(end))
                .toList();
    }

    /** Waits for work in the background. */
    static void until(BooleanSupplier isDone) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!isDone.getAsBoolean()) {
            assertThat(System.nanoTime() - deadline)
                    .as("the work in the background ends")
                    .isNegative();
            Thread.onSpinWait();
        }
    }

    static StoreException refusal(ThrowingCallable call) {
        return catchThrowableOfType(StoreException.class, call);
    }

    @Override
    public void close() {
        store.close();
    }
}
