package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.routing.draft.DraftRecovery;
import io.partita.faults.defect.Defect;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import io.partita.faults.world.ForkTables.Head;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** A cluster under faults whose tables are changed by drafts and small transactions, and are read, split and moved meanwhile. */
final class ForkWorld {
    private static final Duration LIFE = Duration.ofSeconds(40);
    private static final int ATTEMPTS = 300;

    private final Scheduler scheduler;
    private final Random random;
    private final boolean hasHistory;
    private final WorldCluster cluster;
    private final Group clients = new Group("clients");

    /** Heads that were read right after a draft, by their commit times. */
    private final Map<Long, Head> published = new TreeMap<>();

    /** The highest number of a head that a client has committed or read. */
    private int acknowledged;

    ForkWorld(Scheduler scheduler, boolean hasHistory) {
        this.scheduler = scheduler;
        this.random = scheduler.random();
        this.hasHistory = hasHistory;
        this.cluster = new WorldCluster(scheduler, Defect.NONE, hasHistory ? Focus.BACKUPS : Focus.SCHEMAS);
    }

    void live() {
        prepare();
        StreamClient stream = new StreamClient(cluster, Defect.NONE);
        Faults faults = new Faults(cluster);
        faults.leaveRests(Duration.ofMillis(random.nextInt(500, 4_000)));
        scheduler.start(new Group("faults"), "faults", faults::happen);
        scheduler.start(clients, "stream reader", stream::follow);
        repeat("draft", 500, () -> new ForkClient(cluster, clients).run(this::afterDraft));
        repeat("rival draft", 15_000, () -> new ForkClient(cluster, clients).run(this::afterDraft));
        repeat("writer", 200, this::write);
        repeat("reader of keys", 300, () -> read(ForkTables::checkByKeys));
        repeat("reader of snapshots", 300, () -> read(this::readSnapshot));
        for (String table : List.of(ForkTables.RECORDED, ForkTables.PLAIN, DraftRecovery.RECORDS)) {
            repeat(
                    "map maker",
                    ForkTables.BOTH.contains(table) ? 500 : 4_000,
                    () -> new MapMaker(cluster, table).use(1));
        }
        scheduler.pause(LIFE);
        scheduler.end(clients);
        faults.end();
        scheduler.pause(DraftRequest.LEASE);
        if (hasHistory) {
            checkRestores();
        }
        Agreement agreement = new Agreement(cluster);
        agreement.await();
        untilDone(store -> assertThat(ForkTables.checkAtRest(store).number()).isGreaterThanOrEqualTo(acknowledged));
        untilDone(stream::check);
        agreement.await();
        agreement.checkReplicas();
    }

    private void prepare() {
        for (TableDefinition table : List.of(
                Schema.definition(),
                (random.nextBoolean() ? Schema.ordered() : Schema.definition()).withName(ForkTables.PLAIN),
                TableDefinition.of(ForkTables.HEADS, Schema.definition().key()))) {
            untilDone(store -> {
                if (!store.listTables().contains(table.name())) {
                    store.createTable(table);
                }
            });
        }
        untilDone(StreamClient::switchOn);
        if (hasHistory) {
            untilDone(store -> store.backups().keepHistory(ForkTables.RECORDED, 1));
            untilDone(store -> store.archive().moment(ForkTables.RECORDED, null));
        }
    }

    private void repeat(String name, int pauseMillis, Runnable work) {
        scheduler.start(clients, name, () -> {
            while (true) {
                scheduler.pause(scheduler.about(Duration.ofMillis(pauseMillis)));
                try {
                    work.run();
                } catch (StoreException failure) {
                    if (failure.code() == ErrorCode.INTERNAL || failure.code() == ErrorCode.CORRUPTION) {
                        throw new AssertionError("The " + name + " has failed", failure);
                    }
                    scheduler.note(name + ": " + failure.code(), String.valueOf(failure.getMessage()));
                }
            }
        });
    }

    private void afterDraft(int number) {
        acknowledged = Math.max(acknowledged, number);
        Item head = ask(store -> store.get(ForkTables.get(ForkTables.HEADS, 0))).item();
        if (ItemEncoding.commitTime(head) > 0) {
            published.put(ItemEncoding.commitTime(head), Head.of(head));
        }
    }

    private void write() {
        Head head = ask(
                store -> Head.of(store.get(ForkTables.get(ForkTables.HEADS, 0)).item()));
        int table = random.nextInt(2);
        List<String> next = new ArrayList<>(head.contents());
        next.set(table, ForkTables.changed(next.get(table), random));
        List<WriteRequest> writes = new ArrayList<>(
                ForkTables.writes(ForkTables.BOTH.get(table), head.contents().get(table), next.get(table)));
        if (!writes.isEmpty()) {
            writes.add(head.replacedBy(next));
            ask(store -> store.commit(new TransactWriteRequest(writes, null)));
            acknowledged = Math.max(acknowledged, head.number() + 1);
            scheduler.note("small commit", head.toString());
        }
    }

    private void read(Function<ItemStore, Head> reading) {
        int before = acknowledged;
        int number = ask(reading).number();
        assertThat(number).as("the last commit that a reader sees").isGreaterThanOrEqualTo(before);
        acknowledged = Math.max(acknowledged, number);
        scheduler.note("checked read", Integer.toString(number));
    }

    private Head readSnapshot(ItemStore store) {
        String index = random.nextBoolean() ? Schema.BY_GROUP : null;
        Map<String, Set<String>> tables = new TreeMap<>(Map.of(ForkTables.HEADS, Set.of()));
        ForkTables.BOTH.forEach(table -> tables.put(table, index == null ? Set.of() : Set.of(index)));
        Snapshot snapshot = store.openSnapshot(new SnapshotRequest(tables, Duration.ofMinutes(1)));
        try {
            scheduler.pause(Duration.ofMillis(random.nextInt(200)));
            return ForkTables.checkIn(snapshot, store, index);
        } finally {
            store.release(snapshot);
        }
    }

    private void checkRestores() {
        published.entrySet().stream().skip(Math.max(0, published.size() - 3)).forEach(each -> {
            checkRestore(each.getKey() - 1, each.getValue().former());
            checkRestore(each.getKey(), each.getValue().contents().get(0));
        });
        untilDone(store -> store.backups().keepHistory(ForkTables.RECORDED, 0));
    }

    private void checkRestore(long time, String expected) {
        String table = "restored" + time;
        untilDone(store ->
                store.backups().restore(RestoreRequest.at(ForkTables.RECORDED, TimedNames.instant(time), table)));
        untilDone(store -> {
            while (!store.backups().follow(Job.Kind.RESTORE, table, "").isDone()) {
                scheduler.pause(Duration.ofMillis(300));
            }
            assertThat(ForkTables.contents(ForkTables.scan(store, table, null, ForkTables.STRONG)))
                    .as(table)
                    .isEqualTo(expected);
        });
        scheduler.note("checked restore", table);
    }

    private void untilDone(Consumer<ItemStore> request) {
        for (int attempt = 1; ; attempt++) {
            try {
                ask(store -> {
                    request.accept(store);
                    return true;
                });
                return;
            } catch (StoreException failure) {
                if (failure.code() == ErrorCode.RESOURCE_IN_USE) {
                    return;
                } else if (attempt == ATTEMPTS || failure.code() == ErrorCode.INTERNAL) {
                    throw new AssertionError("A request fails without faults: " + cluster, failure);
                }
            }
            scheduler.pause(Duration.ofMillis(100));
        }
    }

    private <T> T ask(Function<ItemStore, T> request) {
        return new Asking<>(cluster, cluster.anySite(), node -> request.apply(node.store())).answer();
    }
}
