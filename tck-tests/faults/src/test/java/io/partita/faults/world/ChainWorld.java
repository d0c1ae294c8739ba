package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.faults.consensus.SimulatedSet;
import io.partita.faults.defect.Defect;
import io.partita.faults.network.Network;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One client writes a chain of changes, each after the one before, through nodes whose clocks are five seconds apart. Others read optimistically all the
 * time. Each read must show the table as it was after one link, and that link must have been the latest at some moment of the read.
 */
final class ChainWorld {
    static final String FINDING = "A read shows no state of its time";

    private static final int ROWS = 6;
    private static final int LINKS = 60;
    private static final List<String> GROUPS = List.of("left", "right");

    private final Scheduler scheduler;
    private final Random random;
    private final WorldCluster cluster;
    private final boolean isOrdered;
    private final int readersOfNode;

    /** The table before the first link, and after each link that has begun. */
    private final List<Map<String, Item>> states = new ArrayList<>(List.of(Map.of()));

    private int acknowledged;
    private int confirmed;

    private ChainWorld(Scheduler scheduler, Defect defect, int readersOfNode) {
        this.readersOfNode = readersOfNode;
        this.scheduler = scheduler;
        this.random = scheduler.random();
        this.isOrdered = random.nextInt(3) == 0;
        this.cluster = LogLoadTest.atRest(scheduler, defect, random.nextInt(3) == 0 ? 6 : 3, 4);
    }

    /** Returns how many reads were confirmed and checked. */
    static int live(long seed, Defect defect) {
        return live(seed, defect, 1);
    }

    /** With many readers for each node, their checks share rounds. */
    static int live(long seed, Defect defect, int readersOfNode) {
        AtomicInteger reads = new AtomicInteger();
        Scheduler.run(seed, scheduler -> reads.set(new ChainWorld(scheduler, defect, readersOfNode).run()));
        return reads.get();
    }

    private int run() {
        ask(store -> store.createTable(isOrdered ? Schema.ordered() : Schema.definition()));
        Group readers = new Group("readers");
        for (int site = 0; site < cluster.sites().size(); site++) {
            cluster.sites().get(site).jump(Duration.ofSeconds(5L * (site % 3)));
            for (int reader = 0; reader < readersOfNode; reader++) {
                scheduler.start(readers, "reader", this::readAlways);
            }
        }
        for (int link = 1; link <= LINKS; link++) {
            if (link % 10 == 0) {
                disturb();
            }
            write(link);
            acknowledged = link;
            scheduler.pause(Duration.ofMillis(random.nextBoolean() ? 0 : random.nextInt(60)));
        }
        scheduler.end(readers);
        return confirmed;
    }

    /** Leaders are replaced without hearing of it, and a replica lags. */
    private void disturb() {
        Network network = cluster.network();
        int site = random.nextInt(network.sites());
        network.cut(site, (site + 1) % network.sites());
        for (SimulatedSet set : cluster.sets()) {
            set.disturb(500, 0);
            set.lag(set.voters().get(random.nextInt(3)), Duration.ofMillis(3));
        }
        scheduler.after(Duration.ofMillis(500), "healing", () -> {
            network.heal();
            cluster.sets().forEach(SimulatedSet::heal);
        });
    }

    /** Changes one row, or two in a transaction. */
    private void write(int link) {
        String value = String.valueOf(1_000 + link);

        Map<String, Item> next = new TreeMap<>(states.get(link - 1));
        List<Item> items = new ArrayList<>();
        random.ints(0, ROWS).distinct().limit(1L + random.nextInt(2)).forEach(row -> {
            Item item = Schema.item(key(row), value, GROUPS.get(random.nextInt(GROUPS.size())));
            next.put(key(row).partition(), item);
            items.add(item);
        });
        states.add(next);
        RisingValues.write(cluster, items, null);
    }

    private void readAlways() {
        int seen = 0;
        while (acknowledged < LINKS) {
            int earliest = Math.max(seen, acknowledged);
            int way = random.nextInt(3);
            try {
                Optional<Map<String, Item>> rows =
                        ask(store -> Optional.ofNullable(store.readOptimistically(state -> read(store, state, way))));
                if (rows.isPresent()) {
                    seen = states.indexOf(rows.get());
                    assertThat(seen)
                            .as(() -> FINDING + ", in way " + way + ": " + rows.get())
                            .isGreaterThanOrEqualTo(earliest);
                    confirmed++;
                }
            } catch (StoreException ofAFault) {
                assertThat(ofAFault.code()).isIn(ErrorCode.UNAVAILABLE, ErrorCode.UNKNOWN_OUTCOME);
            }
            // A writer that waits for recovery changes nothing for seconds.
            scheduler.pause(Duration.ofMillis(random.nextInt(earliest >= acknowledged ? 100 : 10)));
        }
    }

    /** Reads all rows: key by key, through the index, or in short pages. */
    private Map<String, Item> read(ItemStore store, Snapshot state, int way) {
        List<Item> items = new ArrayList<>();
        ReadOptions options = ReadOptions.DEFAULT.in(state);
        if (way == 0) {
            for (int row = 0; row < ROWS; row++) {
                Optional.ofNullable(store.get(new GetRequest(
                                        Schema.TABLE, Schema.key(key(row)), Projection.ALL, false, state))
                                .item())
                        .ifPresent(items::add);
            }
        } else if (way == 1) {
            GROUPS.forEach(group -> items.addAll(store.query(new QueryRequest(
                            Schema.TABLE, Schema.BY_GROUP, KeyCondition.of(AttributeValue.of(group)), true, options))
                    .items()));
        } else {
            Item start = null;
            do {
                ReadOptions next = options.withLimit(4).startingAfter(start);
                Page page = store.scan(
                        isOrdered
                                ? ScanRequest.of(Schema.TABLE, null, OrderedRange.ALL.reversed(), next)
                                : new ScanRequest(Schema.TABLE, null, 0, 1, next));
                items.addAll(page.items());
                start = page.lastKey();
            } while (start != null);
        }
        // A row that comes twice matches no state.
        return items.stream()
                .collect(Collectors.toMap(
                        item -> Schema.keyOf(item).partition(), item -> item, (one, other) -> Item.EMPTY));
    }

    private static ItemKey key(int row) {
        return new ItemKey("row " + row, 0);
    }

    private <T> T ask(Function<ItemStore, T> operation) {
        return new Asking<>(cluster, cluster.anySite(), node -> operation.apply(node.store())).answer();
    }
}
