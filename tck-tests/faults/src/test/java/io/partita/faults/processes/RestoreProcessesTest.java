package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.faults.history.Teller;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import io.partita.tck.fixtures.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three real nodes archive into one directory while partitions split and move, and leaders are killed. Then the table is restored to random times. */
@Tag("cluster")
@Tag("extended")
class RestoreProcessesTest {
    private static final int RESTORES = 200;
    private static final int KILLS = 3;

    /** By which the clock of a node may differ from that of the test. */
    private static final long SKEW_MICROS = 2_000;

    private final Random random = new Random(Seeds.one());
    private final List<Teller> tellers = IntStream.range(0, 4)
            .mapToObj(i -> new Teller("t" + i, new Random(random.nextLong())))
            .toList();
    private final AtomicInteger steps = new AtomicInteger();
    private volatile boolean isStopped;

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void everyRestoreHasTheAcknowledgedWritesUpToItsTime() throws Exception {
        String options = "archive = " + directory.resolve("archive")
                + "\narchive-every = PT1S\npartitions = 1\nsplit-load = 20\n";
        ExecutorService threads = Executors.newCachedThreadPool();
        try (ProcessCluster cluster = new ProcessCluster(directory, 3, options)) {
            cluster.start();
            try (StoreLease patient = lease(cluster.patientUrlOfAll());
                    StoreLease impatient = lease(cluster.urlFrom(0))) {
                ItemStore store = patient.items();
                patiently(() -> store.createTable(Teller.DEFINITION.withSettings(
                        TableSettings.DEFAULT.withStream(StreamSettings.of(StreamView.NEW_AND_OLD_IMAGES)))));
                store.backups().keepHistory(Teller.TABLE, 1);
                long first =
                        TimedNames.micros(store.backups().window(Teller.TABLE).earliest());
                List<Future<?>> working = new ArrayList<>();
                tellers.forEach(teller -> working.add(threads.submit(() -> work(teller, impatient.items()))));
                for (int kills = 0; kills < KILLS || !hasSplitAndMoved(store); kills++) {
                    for (int enough = steps.get() + 1_500;
                            steps.get() < enough && working.stream().noneMatch(Future::isDone); ) {
                        LockSupport.parkNanos(50_000_000);
                    }
                    if (kills < KILLS) {
                        killLeader(cluster);
                    }
                }
                isStopped = true;
                for (Future<?> teller : working) {
                    teller.get();
                }
                long last = TimedNames.micros(Instant.now());
                for (int i = 0; i < RESTORES; i++) {
                    checkRestore(store, "restored" + i, random.nextLong(first, last));
                }
                store.backups().verify(Teller.TABLE);
                store.backups().await(Job.Kind.VERIFY, Teller.TABLE, "", items -> {});
                checkStream(store);
                System.out.printf(
                        "RestoreProcessesTest: %d restores of %d steps in %d s, %d shards%n",
                        RESTORES,
                        steps.get(),
                        (last - first) / 1_000_000,
                        stream(store).shards().size());
            }
        } finally {
            isStopped = true;
            threads.shutdownNow();
        }
    }

    private static StoreLease lease(String url) throws SQLException {
        return SharedStores.OF_THIS_JVM.lease(
                ConnectionUrl.parse(url, new Properties()).target());
    }

    private static void killLeader(ProcessCluster cluster) throws IOException, InterruptedException {
        int leader = Math.max(0, cluster.leader());
        cluster.node(leader).kill();
        cluster.node(leader).start();
        cluster.awaitReady(leader);
    }

    /** Repeats a request while the cluster has no leader, or has not reached its feature level. */
    private static <T> T patiently(Supplier<T> request) {
        for (int attempt = 1; ; attempt++) {
            try {
                return request.get();
            } catch (StoreException failure) {
                if (attempt == 200) {
                    throw failure;
                }
                LockSupport.parkNanos(100_000_000);
            }
        }
    }

    private void work(Teller teller, ItemStore store) {
        while (!isStopped) {
            long begin = TimedNames.micros(Instant.now());
            boolean isDone = false;
            while (!isDone) {
                try {
                    teller.request().accept(store);
                    isDone = true;
                } catch (StoreException failure) {
                    isDone = patiently(() -> teller.headIfDone(store) != null);
                }
            }
            teller.done(begin - SKEW_MICROS, TimedNames.micros(Instant.now()) + SKEW_MICROS);
            steps.incrementAndGet();
        }
    }

    private static StreamDescription stream(ItemStore store) {
        return patiently(() ->
                store.streams().describe(store.streams().list(Teller.TABLE).get(0)));
    }

    /** A split gives a shard two children, and a move gives it one. */
    private static boolean hasSplitAndMoved(ItemStore store) {
        return stream(store).shards().stream()
                .filter(shard -> shard.parentId() != null)
                .collect(Collectors.groupingBy(StreamDescription.Shard::parentId, Collectors.counting()))
                .values()
                .containsAll(List.of(1L, 2L));
    }

    private void checkRestore(ItemStore store, String table, long time) {
        store.backups().restore(RestoreRequest.at(Teller.TABLE, TimedNames.instant(time), table));
        store.backups().await(Job.Kind.RESTORE, table, "", items -> {});
        Teller.check(tellers, time, Teller.scan(store, table, null));
        store.deleteTable(table);
    }

    /** Each record begins where the last one of its item has ended, and together they give the table. */
    private static void checkStream(ItemStore store) {
        StreamDescription stream = stream(store);
        Map<Item, Item> replayed = new HashMap<>();
        for (StreamDescription.Shard shard : stream.shards()) {
            ShardCursor cursor = new ShardCursor(store.streams(), stream.id(), shard, ShardPosition.End.TRIM_HORIZON);
            for (List<StreamRecord> page = cursor.read(Streams.MAX_RECORDS);
                    !page.isEmpty();
                    page = cursor.read(Streams.MAX_RECORDS)) {
                for (StreamRecord record : page) {
                    assertThat(record.oldImage()).isEqualTo(replayed.get(record.keys()));
                    replayed.compute(record.keys(), (keys, old) -> record.newImage());
                }
            }
        }
        assertThat(replayed.values()).containsExactlyInAnyOrderElementsOf(Teller.scan(store, Teller.TABLE, null));
    }
}
