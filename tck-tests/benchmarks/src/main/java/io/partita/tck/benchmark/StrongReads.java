package io.partita.tck.benchmark;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.cluster.administration.SplitPolicy;
import io.partita.engine.cluster.node.NodeOptions;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.engine.cluster.operations.ClusterConsole;
import io.partita.engine.messaging.MessagingOptions;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.partitions.metadata.NodeRegistration.Role;
import io.partita.tck.cluster.LocalNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Strong reads by key below the network of clients: of the embedded engine, which has one replica, and in the process of a cluster that leads,
 * which has to ask the others whether it still does. The three processes of the cluster are in this one.
 */
final class StrongReads {
    private static final List<Integer> OUTSTANDING = List.of(1, 16, 128, 512);
    private static final String TABLE = "reads";

    /** More than are kept decoded. */
    private static final int KEYS = 400_000;

    private static final int NODES = 3;
    private static final Duration WARM_UP = Duration.ofSeconds(10);

    private final Report report;
    private final Path directory;
    private final Duration round;

    StrongReads(Settings settings, Report report, Path directory) {
        this.report = report;
        this.directory = directory;
        this.round = settings.round().multipliedBy(settings.rounds());
    }

    void run() throws IOException, InterruptedException {
        report.heading("strong reads by key below the network, by reads under way");
        report.line("  %-34s %s", "per second, and p50 / p99 in ms", OUTSTANDING);
        List<Double> embedded;
        try (ItemStore store =
                new EmbeddedItemStoreProvider().open(new StoreLocation.Directory(directory.resolve("one")))) {
            fill(store);
            embedded = measure("one replica, embedded", store);
        }
        try (LocalNodes nodes = LocalNodes.start(directory.resolve("three"), options())) {
            fill(nodes.node(0).store());
            List<Double> leading = measure("three replicas, where they are led", leader(nodes));
            StringBuilder ratios = new StringBuilder();
            for (int i = 0; i < OUTSTANDING.size(); i++) {
                ratios.append("%8.2f".formatted(embedded.get(i) / leading.get(i)));
            }
            report.line("  one replica / three = %s", ratios);
        }
    }

    /** The partition stays where it is, however much it is read. */
    private static NodeOptions options() {
        return NodeOptions.of("test")
                .withPartitionsPerTable(1)
                .withPart(new NodeOptions.Part(
                        Set.of(Role.values()),
                        Duration.ofMinutes(5),
                        SplitPolicy.DEFAULT.withMaxUnits(Long.MAX_VALUE),
                        Duration.ofDays(1),
                        null));
    }

    private List<Double> measure(String name, ItemStore store) throws InterruptedException {
        read(store, 16, WARM_UP);
        StringBuilder text = new StringBuilder();
        List<Double> rates = new ArrayList<>();
        for (int outstanding : OUTSTANDING) {
            Round.Outcome outcome = read(store, outstanding, round);
            rates.add(outcome.perSecond());
            text.append("%,10.0f (%.2f / %.2f)"
                    .formatted(
                            outcome.perSecond(),
                            outcome.latencies().microseconds(0.50) / 1_000,
                            outcome.latencies().microseconds(0.99) / 1_000));
        }
        report.line("  %-34s %s", name, text);
        return rates;
    }

    private static void fill(ItemStore store) {
        store.createTable(TableDefinition.of(TABLE, new KeySchema(new KeyAttribute("k", AttributeType.S), null)));
        List<WriteRequest> puts = new ArrayList<>();
        for (int key = 0; key < KEYS; key++) {
            puts.add(new WriteRequest.Put(
                    TABLE,
                    Item.of(Map.of("k", key(key), "payload", AttributeValue.of(Rows.payload(key)))),
                    WriteOptions.DEFAULT));
        }
        store.writeEach(puts);
    }

    private static AttributeValue key(int key) {
        return AttributeValue.of("k" + key);
    }

    /** One that has been begun. */
    private record Read(Pending<GetResponse> answer, long since) {}

    /** One thread that begins a read when another has ended, as that of a server does. */
    private static Round.Outcome read(ItemStore store, int outstanding, Duration duration) throws InterruptedException {
        SplittableRandom random = new SplittableRandom(outstanding);
        BlockingQueue<Read> ended = new LinkedBlockingQueue<>();
        Latencies latencies = new Latencies();
        for (int i = 0; i < outstanding; i++) {
            begin(store, random, ended);
        }
        long reads = 0;
        long start = System.nanoTime();
        long now = start;
        while (now - start < duration.toNanos()) {
            Read read = ended.take();
            if (read.answer().get().item() == null) {
                throw new IllegalStateException("an item is missing");
            }
            now = System.nanoTime();
            latencies.add(now - read.since());
            reads++;
            begin(store, random, ended);
        }
        for (int i = 0; i < outstanding; i++) {
            ended.take();
        }
        return new Round.Outcome(reads * 1e9 / (now - start), latencies);
    }

    private static void begin(ItemStore store, SplittableRandom random, BlockingQueue<Read> ended) {
        PrimaryKey key = PrimaryKey.of(key(random.nextInt(KEYS)));
        Read read = new Read(store.begin(new GetRequest(TABLE, key, Projection.ALL, true)), System.nanoTime());
        read.answer().onEnd(() -> ended.add(read));
    }

    /** Where the one partition of the table is led. */
    private ItemStore leader(LocalNodes nodes) throws InterruptedException {
        int replicaSetId;
        try (ClusterConsole console =
                ClusterConsole.of(nodes.addresses(), MessagingOptions.of("test"), System::nanoTime)) {
            replicaSetId = console.look()
                    .catalog()
                    .table(TABLE)
                    .partitions()
                    .partitions()
                    .get(0)
                    .replicaSetId();
        }
        while (true) {
            for (int i = 0; i < NODES; i++) {
                NodeProcess node = nodes.node(i);
                if (node.ledSets().contains(replicaSetId)) {
                    return node.store();
                }
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }
}
