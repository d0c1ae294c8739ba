package io.partita.faults.world;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.backup.ArchiveOptions;
import io.partita.faults.defect.Defect;
import io.partita.faults.history.Teller;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import io.partita.tck.fixtures.MemoryObjects;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Lets tellers write a table with point-in-time recovery, and restores it: while faults happen, and afterwards. Each teller reads the commit time of its
 * steps, so a restore has exactly one right result.
 */
final class BackupClient {
    private static final int TELLERS = 3;
    private static final int RESTORES = 8;
    private static final int ATTEMPTS = 2_000;
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final WorldCluster cluster;
    private final Scheduler scheduler;
    private final Random random;
    private final List<Teller> tellers = new ArrayList<>();

    /** By the names of their tables, the times of restores that were asked for. */
    private final Map<String, Long> asked = new TreeMap<>();

    private int checked;

    BackupClient(WorldCluster cluster) {
        this.cluster = cluster;
        this.scheduler = cluster.network().scheduler();
        this.random = scheduler.random();
        IntStream.range(0, TELLERS).forEach(i -> tellers.add(new Teller("t" + i, random)));
    }

    /** Half of the clusters keep the archive themselves. The others have an object store that is late, fails, loses answers and lists nothing. */
    static ArchiveOptions archive(Scheduler scheduler, Defect defect) {
        Random random = scheduler.random();
        MemoryObjects objects = new MemoryObjects();
        objects.set((step, key) -> {
            scheduler.pause(Duration.ofMillis(random.nextInt(random.nextInt(30) == 0 ? 1_500 : 5)));
            if (random.nextInt(60) == 0) {
                throw MemoryObjects.away();
            }
            return random.nextInt(10) > 0;
        });
        ObjectStore seen = defect.archive(objects);
        return new ArchiveOptions(
                seen.equals(objects) && random.nextBoolean() ? null : seen,
                Duration.ofMillis(200 + random.nextInt(2_000)),
                Long.MAX_VALUE);
    }

    /** Repeats a request at any node until it gets an answer, or a failure that will not pass. */
    private <T> T ask(Function<ItemStore, T> request) {
        for (int attempt = 1; ; attempt++) {
            try {
                return new Asking<>(cluster, cluster.anySite(), process -> request.apply(process.store())).answer();
            } catch (StoreException failure) {
                boolean mayPass = failure.code().retry() == ErrorCode.Retry.LATER
                        || EnumSet.of(ErrorCode.UNKNOWN_OUTCOME, ErrorCode.NOT_SUPPORTED, ErrorCode.SNAPSHOT_GONE)
                                .contains(failure.code());
                if (!mayPass || attempt == ATTEMPTS) {
                    throw failure;
                }
            }
            scheduler.pause(PAUSE);
        }
    }

    private void tell(Consumer<ItemStore> request) {
        boolean unused = ask(store -> {
            request.accept(store);
            return true;
        });
    }

    void begin() {
        tell(store -> {
            if (!store.listTables().contains(Teller.TABLE)) {
                store.createTable(Teller.DEFINITION);
            }
        });
        for (String table : List.of(Teller.TABLE, Schema.TABLE)) {
            tell(store -> store.backups().keepHistory(table, 1));
            tell(store -> store.archive().moment(table, null));
        }
        tellers.forEach(this::step);
    }

    /** Starts the tellers, and a client that restores now and then. They go on until their group is ended. */
    void start(Group group) {
        for (Teller teller : tellers) {
            scheduler.start(group, "teller", () -> IntStream.range(0, 60).forEach(i -> step(teller)));
        }
        scheduler.start(
                group,
                "restores",
                () -> IntStream.range(0, 3).forEach(i -> {
                    scheduler.pause(scheduler.about(Duration.ofSeconds(2)));
                    restoreAny();
                }));
    }

    private void step(Teller teller) {
        scheduler.pause(scheduler.about(Duration.ofMillis(150)));
        for (; ; scheduler.pause(PAUSE)) {
            try {
                tell(teller.request());
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED
                        && failure.code() != ErrorCode.TRANSACTION_CANCELED) {
                    throw new AssertionError("A teller's step has failed", failure);
                }
            }
            // The item of a transaction has its commit time once it is finished.
            Optional<Item> head = ask(store -> Optional.ofNullable(teller.headIfDone(store)))
                    .filter(item -> ItemEncoding.commitTime(item) > 0);
            if (head.isPresent()) {
                teller.done(ItemEncoding.commitTime(head.get()), ItemEncoding.commitTime(head.get()));
                return;
            }
        }
    }

    /** The time of a step, the moment before it, or one between steps. */
    private long anyTime() {
        long[] times = tellers.stream().flatMapToLong(Teller::times).toArray();
        long time = times[random.nextInt(times.length)];
        return random.nextInt(3) == 0
                ? random.nextLong(Arrays.stream(times).min().orElseThrow(), time + 1)
                : time - random.nextInt(2);
    }

    private void restoreAny() {
        String table = "restored" + (checked + asked.size());
        asked.put(table, anyTime());
        restore(table);
    }

    private void restore(String table) {
        long time = asked.get(table);
        try {

            tell(store -> store.backups().restore(RestoreRequest.at(Teller.TABLE, TimedNames.instant(time), table)));
        } catch (StoreException failure) {
            // An earlier attempt has taken the name.
            if (failure.code() != ErrorCode.RESOURCE_IN_USE) {
                throw new AssertionError("A restore has failed: " + failure.getMessage(), failure);
            }
        }
    }

    private void await(Job.Kind kind, String table) {
        try {
            while (!ask(store -> store.backups().follow(kind, table, "")).isDone()) {
                scheduler.pause(Duration.ofSeconds(1));
            }
        } catch (StoreException failure) {
            throw new AssertionError("The job " + kind + " has failed: " + failure.getMessage(), failure);
        }
    }

    /** Restores further times, checks all restored tables with their indexes, and has the archive verified. Then the archiver comes to rest. */
    void check() {
        // A step or a request that was under way when the clients were ended is sent again.
        tellers.forEach(this::step);
        asked.keySet().forEach(this::restore);
        while (!asked.isEmpty() || checked < RESTORES) {
            if (asked.isEmpty()) {
                restoreAny();
            }
            String table = asked.keySet().iterator().next();
            await(Job.Kind.RESTORE, table);
            Teller.check(tellers, asked.get(table), ask(store -> Teller.scan(store, table, null)));
            Teller.check(tellers, asked.remove(table), ask(store -> Teller.scan(store, table, "by-teller")));
            tell(store -> store.deleteTable(table));
            scheduler.note("checked restore", table);
            checked++;
        }
        for (String table : List.of(Teller.TABLE, Schema.TABLE)) {
            tell(store -> store.backups().verify(table));
            await(Job.Kind.VERIFY, table);
        }
        List.of(Teller.TABLE, Schema.TABLE)
                .forEach(table -> tell(store -> store.backups().keepHistory(table, 0)));
    }
}
