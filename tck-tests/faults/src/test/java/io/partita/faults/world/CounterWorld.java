package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.faults.consensus.SimulatedSet;
import io.partita.faults.defect.Defect;
import io.partita.faults.network.Network;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Independent writers count up while others read, through nodes whose clocks are five seconds apart. */
final class CounterWorld {
    static final int WRITERS = 4;
    private static final int WRITES = 40;
    private static final String COUNTERS = "counters";
    private static final String RESTING = "resting";
    private static final int RESTING_ROWS = 10;

    private final Scheduler scheduler;
    private final Random random;
    private final WorldCluster cluster;
    private final CounterHistory history = new CounterHistory(WRITERS);
    private final Group clients = new Group("clients");
    private int reads;
    private long writeNanos;

    /** What a run has cost in all. In the simulation, each command is a log entry of its own. */
    record Costs(
            int reads,
            long messages,
            long entries,
            long pausedWrites,
            double millisOfWrite,
            List<CounterHistory.Read> wrongReads) {}

    CounterWorld(Scheduler scheduler, Defect defect, int nodes) {
        this.scheduler = scheduler;
        this.random = scheduler.random();
        this.cluster = LogLoadTest.atRest(scheduler, defect, nodes, 3);
        ask(node -> node.store().createTable(Schema.definition()));
        for (int row = 0; row < RESTING_ROWS; row++) {
            write(List.of(Schema.item(new ItemKey(RESTING + row, 0), "0", RESTING)));
        }
        for (int site = 0; site < nodes; site++) {
            cluster.sites().get(site).jump(Duration.ofSeconds(5L * (site % 3)));
        }
        scheduler.pause(Duration.ofSeconds(1));
    }

    WorldCluster cluster() {
        return cluster;
    }

    /** Starts a client that reads all counters again and again, by their keys or in the index. */
    void readCounters(ReadDesign design) {
        List<PrimaryKey> keys = IntStream.range(0, 2 * WRITERS)
                .mapToObj(row -> Schema.key(key(row / 2, row % 2)))
                .toList();
        repeat(() -> {
            long begin = scheduler.nanoTime();
            boolean isByKey = design == ReadDesign.OPTIMISTIC || random.nextBoolean();
            ask(node -> design.read(
                            node,
                            scheduler,
                            (store, state) -> isByKey ? get(store, state, keys) : query(store, state, COUNTERS)))
                    .ifPresent(items ->
                            history.add(new CounterHistory.Read(begin, scheduler.nanoTime(), counters(items))));
        });
    }

    /** Starts a client that reads ten rows which no writer changes. */
    void readRestingRows(ReadDesign design, boolean isByKey) {
        List<PrimaryKey> keys = IntStream.range(0, RESTING_ROWS)
                .mapToObj(row -> Schema.key(new ItemKey(RESTING + row, 0)))
                .toList();
        repeat(() -> {
            Optional<List<Item>> rows = ask(node -> design.read(
                    node,
                    scheduler,
                    (store, state) -> isByKey ? get(store, state, keys) : query(store, state, RESTING)));
            assertThat(rows.orElseThrow()).hasSize(RESTING_ROWS);
        });
    }

    private void repeat(Runnable read) {
        scheduler.start(clients, "reader", () -> {
            while (isWriting()) {
                try {
                    read.run();
                    reads++;
                } catch (StoreException ofAFault) {
                    assertThat(ofAFault.code())
                            .isIn(ErrorCode.UNAVAILABLE, ErrorCode.UNKNOWN_OUTCOME, ErrorCode.SNAPSHOT_GONE);
                }
                scheduler.pause(Duration.ofMillis(random.nextInt(10)));
            }
        });
    }

    private boolean isWriting() {
        return history.writes() < WRITERS * WRITES;
    }

    /** @param inTransactions how many of the writers keep their counter in two items */
    Costs run(int inTransactions) {
        long entries = entries();
        Network.Traffic unused = cluster.network().takeTraffic();
        IntStream.range(0, WRITERS)
                .forEach(writer ->
                        scheduler.start(clients, "writer", () -> count(writer, writer < inTransactions ? 2 : 1)));
        while (isWriting()) {
            scheduler.pause(Duration.ofMillis(10));
        }
        scheduler.end(clients);
        long paused = cluster.sites().stream()
                .flatMap(site -> site.node().figures().pausedWrites().values().stream())
                .mapToLong(Long::longValue)
                .sum();
        return new Costs(
                reads,
                cluster.network().takeTraffic().requests(),
                entries() - entries,
                paused,
                writeNanos / 1e6 / history.writes(),
                history.wrongReads());
    }

    private long entries() {
        return cluster.sets().stream().mapToLong(SimulatedSet::entries).sum();
    }

    private void count(int writer, int copies) {
        for (int count = 1; count <= WRITES; count++) {
            String value = "%04d".formatted(count);
            long begin = scheduler.nanoTime();
            history.begin(writer, begin);
            write(IntStream.range(0, copies)
                    .mapToObj(copy -> Schema.item(key(writer, copy), value, COUNTERS))
                    .toList());
            history.acknowledge(writer, scheduler.nanoTime());
            writeNanos += scheduler.nanoTime() - begin;
            scheduler.pause(Duration.ofMillis(random.nextInt(20)));
        }
    }

    private void write(List<Item> items) {
        RisingValues.write(cluster, items, new RequestToken("write " + random.nextLong()));
    }

    private static List<Item> get(ItemStore store, Snapshot state, List<PrimaryKey> keys) {
        return store.batchGet(new BatchGetRequest(Schema.TABLE, keys, Projection.ALL, false, state))
                .items();
    }

    private static List<Item> query(ItemStore store, Snapshot state, String group) {
        return store.query(new QueryRequest(
                        Schema.TABLE,
                        Schema.BY_GROUP,
                        KeyCondition.of(AttributeValue.of(group)),
                        true,
                        ReadOptions.DEFAULT.in(state)))
                .items();
    }

    private static List<Integer> counters(List<Item> items) {
        List<Integer> counters = new ArrayList<>(Collections.nCopies(WRITERS, 0));
        for (Item item : items) {
            int count = Integer.parseInt(((AttributeValue.StringValue) item.get("v")).value());
            assertThat(counters.set(Schema.keyOf(item).sort(), count))
                    .as("the other half of a transaction")
                    .isIn(0, count);
        }
        return counters;
    }

    private static ItemKey key(int writer, int copy) {
        return new ItemKey("copy " + copy + " of " + writer, writer);
    }

    private <T> T ask(Function<NodeProcess, T> operation) {
        return new Asking<>(cluster, cluster.anySite(), operation).answer();
    }
}
