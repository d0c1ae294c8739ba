package io.partita.faults.world.region;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.region.RegionReplica;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.regions.RegionalStore;
import io.partita.engine.regions.message.RegionRequest;
import io.partita.faults.defect.Defect;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import io.partita.faults.schedule.Trace;
import io.partita.faults.world.Agreement;
import io.partita.faults.world.Asking;
import io.partita.faults.world.Faults;
import io.partita.faults.world.Focus;
import io.partita.faults.world.ItemKey;
import io.partita.faults.world.MapMaker;
import io.partita.faults.world.Schema;
import io.partita.faults.world.Site;
import io.partita.faults.world.WorldCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Three clusters that share a global table. Each has the faults of a {@link World}, and the links between them have their
 * own. When all faults are over, the regions must have equal items and indexes, and must send nothing back.
 */
final class RegionWorld {
    private static final List<String> REGIONS = List.of("a", "b", "c");
    private static final String SHARED = "shared";
    private static final int KEYS = 6;
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int ATTEMPTS = 600;

    private final Scheduler scheduler;
    private final Random random;
    private final Map<String, WorldCluster> clusters = new TreeMap<>();
    private final RegionNetwork network;

    /** Whether the third region joins among the faults. Otherwise tombstones are removed as early as is safe. */
    private final boolean joinsLate;

    /** For the keys that one region alone writes: the last acknowledged item, and those whose outcome is unknown. */
    private final Map<ItemKey, Set<Optional<Item>>> possible = new TreeMap<>();

    private final Map<ItemKey, Set<Optional<Item>>> unknown = new TreeMap<>();
    private @Nullable StoreException lastFailure;
    private int values;

    private RegionWorld(Scheduler scheduler, UnaryOperator<RegionRequest> defect) {
        this.scheduler = scheduler;
        this.random = scheduler.random();
        this.network = new RegionNetwork(scheduler, clusters, defect);
        this.joinsLate = random.nextBoolean();
        Duration tombstones = joinsLate ? RegionalStore.TOMBSTONES : Duration.ofSeconds(20);
        for (String region : REGIONS) {
            WorldCluster cluster = new WorldCluster(scheduler, Defect.NONE, Focus.TIMES);
            cluster.serveThrough(store -> new RegionalStore(store, network.peersOf(region), tombstones));
            clusters.put(region, cluster);
        }
    }

    /** Every second world has an ordered table. */
    static Trace live(long seed, UnaryOperator<RegionRequest> defect) {
        try {
            return Scheduler.run(
                    seed,
                    scheduler -> new RegionWorld(scheduler, defect)
                            .live(seed % 2 == 0 ? Schema.ordered() : Schema.definition()));
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "In the regions of the seed " + seed + " (again with -Dpartita.seed=" + seed + "): "
                            + e.getMessage(),
                    e);
        }
    }

    private void live(TableDefinition table) {
        untilDone("a", store -> store.listTables().isEmpty() ? store.createTable(table) : "");
        write("a", 10);
        join("a", "b");
        if (!joinsLate) {
            join("b", "c");
        }
        useAmongFaults();
        List<List<Item>> states = awaitEqual();
        checkOwnKeys(states.get(0));
        for (String region : REGIONS) {
            Agreement agreement = new Agreement(clusters.get(region));
            agreement.await();
            untilDone(region, store -> {
                Agreement.checkIndexes(store);
                return "";
            });
            agreement.await();
            agreement.checkReplicas();
        }
        checkSilence();
    }

    private void join(String at, String region) {
        untilDone(
                at,
                store -> store.describeTable(Schema.TABLE)
                                .definition()
                                .settings()
                                .replication()
                                .others()
                                .containsKey(region)
                        ? ""
                        : store.updateTable(new TableUpdate.AddReplica(Schema.TABLE, region)));
        untilDone(region, store -> store.describeTable(Schema.TABLE));
    }

    private void useAmongFaults() {
        Group group = new Group("clients of regions");
        List<Faults> faults = clusters.values().stream().map(Faults::new).toList();
        List<CompletableFuture<Boolean>> done = new ArrayList<>();
        faults.forEach(each -> scheduler.start(group, "faults", each::happen));
        scheduler.start(group, "faults between regions", () -> {
            while (true) {
                scheduler.pause(scheduler.about(Duration.ofMillis(700)));
                network.disturb();
            }
        });
        for (String region : REGIONS) {
            CompletableFuture<Boolean> ended = new CompletableFuture<>();
            done.add(ended);
            scheduler.start(group, "client " + region, () -> {
                write(region, 30 + random.nextInt(30));
                ended.complete(true);
            });
            scheduler.start(
                    group,
                    "map maker " + region,
                    () -> new MapMaker(clusters.get(region), Schema.TABLE).use(1 + random.nextInt(20)));
        }
        scheduler.start(
                group,
                "operator",
                () -> attempt("b", store -> store.updateTable(new TableUpdate.AddReplica(Schema.TABLE, "c"))));
        scheduler.start(
                group,
                "index maker",
                () -> attempt("b", store -> store.updateTable(new TableUpdate.AddIndex(Schema.TABLE, Schema.LATE))));
        scheduler.until(
                CompletableFuture.allOf(done.toArray(CompletableFuture<?>[]::new)),
                Duration.ofSeconds(30),
                "the clients");
        scheduler.end(group);
        faults.forEach(Faults::end);
        network.heal();
        join("b", "c");
    }

    private void write(String region, int writes) {
        for (int i = 0; i < writes; i++) {
            scheduler.pause(scheduler.about(Duration.ofMillis(100)));
            ItemKey key = new ItemKey(
                    random.nextBoolean() ? SHARED + random.nextInt(2) : region + random.nextInt(2),
                    random.nextInt(KEYS / 2));
            Item item = random.nextInt(3) == 0 ? null : Schema.item(key, region + ++values, "g" + random.nextInt(3));
            WriteRequest write = item == null
                    ? new WriteRequest.Delete(Schema.TABLE, Schema.key(key), WriteOptions.DEFAULT)
                    : new WriteRequest.Put(Schema.TABLE, item, WriteOptions.DEFAULT);
            WriteRequest other = new WriteRequest.Put(
                    Schema.TABLE,
                    Schema.item(new ItemKey(SHARED + 2, 0), region + ++values, null),
                    WriteOptions.DEFAULT);
            boolean isTransaction = random.nextInt(4) == 0;
            Set<Optional<Item>> mayBe = possible.computeIfAbsent(key, first -> new HashSet<>(Set.of(Optional.empty())));
            mayBe.add(Optional.ofNullable(item));
            if (attempt(
                            region,
                            store -> isTransaction
                                    ? store.transactWrite(new TransactWriteRequest(List.of(write, other), null))
                                    : store.write(write))
                    == null) {
                unknown.computeIfAbsent(key, first -> new HashSet<>()).add(Optional.ofNullable(item));
            } else {
                mayBe.retainAll(Set.of(Optional.ofNullable(item)));
                mayBe.addAll(unknown.getOrDefault(key, Set.of()));
            }
        }
    }

    private void checkOwnKeys(List<Item> items) {
        possible.forEach((key, mayBe) -> {
            Optional<Item> item = items.stream()
                    .filter(each -> Schema.keyOf(each).equals(key))
                    .findFirst();
            if (!key.partition().startsWith(SHARED) && !mayBe.contains(item)) {
                throw new AssertionError(
                        "An acknowledged write is lost: " + key + " is " + item + ", and none of " + mayBe);
            }
        });
    }

    /** Waits until no region has had anything to send for longer than a link rests after a failure. */
    private void awaitSilence() {
        for (int glance = 0; glance == 0 || !network.takeSenders().isEmpty() || !isAtRest(); glance++) {
            if (glance == 100) {
                throw new AssertionError("The regions do not come to rest: "
                        + REGIONS.stream()
                                .map(region -> untilDone(
                                        region, store -> store.regions().replicas(Schema.TABLE)))
                                .toList());
            }
            scheduler.pause(Duration.ofSeconds(3));
        }
    }

    private boolean isAtRest() {
        return clusters.values().stream().allMatch(WorldCluster::isAdministrated)
                && REGIONS.stream()
                        .map(region ->
                                untilDone(region, store -> store.regions().replicas(Schema.TABLE)))
                        .allMatch(replicas -> replicas.size() == 2
                                && replicas.stream()
                                        .allMatch(replica -> replica.state() == RegionReplica.State.ACTIVE));
    }

    /** A checkpoint may say that all is well while its link waits for a time-out, so a difference has to last. */
    private List<List<Item>> awaitEqual() {
        for (int glance = 0; ; glance++) {
            awaitSilence();
            List<List<Item>> states = REGIONS.stream()
                    .map(region -> untilDone(
                            region,
                            store -> store.scan(new ScanRequest(
                                            Schema.TABLE, null, 0, 1, ReadOptions.DEFAULT.withConsistent(true)))
                                    .items()))
                    .toList();
            List<Set<IndexDefinition>> indexes = REGIONS.stream()
                    .map(region -> untilDone(
                            region,
                            store -> Set.copyOf(store.describeTable(Schema.TABLE)
                                    .definition()
                                    .indexes())))
                    .toList();
            if (states.stream().distinct().count() == 1
                    && indexes.stream().distinct().count() == 1) {
                return states;
            } else if (glance == 15) {
                throw new AssertionError("The regions differ: " + states + ", " + indexes);
            }
        }
    }

    private void checkSilence() {
        for (int attempt = 1; ; attempt++) {
            awaitSilence();
            untilDone(
                    "c",
                    store -> store.write(new WriteRequest.Put(
                            Schema.TABLE,
                            Schema.item(new ItemKey("last", 0), "c" + ++values, null),
                            WriteOptions.DEFAULT)));
            scheduler.pause(Duration.ofSeconds(2));
            Set<String> senders = network.takeSenders();
            if (senders.equals(Set.of("c"))) {
                return;
            } else if (attempt == 3) {
                throw new AssertionError("A change is sent back: after a write in c, items came from " + senders);
            }
        }
    }

    private <T> T ask(String region, Function<ItemStore, T> operation) {
        Site site = clusters.get(region).anySite();
        ItemStore store = site.node() == null ? null : site.store();
        return new Asking<>(clusters.get(region), site, process -> operation.apply(store)).answer();
    }

    /** Null after a failure. */
    private <T> @Nullable T attempt(String region, Function<ItemStore, T> operation) {
        try {
            return ask(region, operation);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.INTERNAL || failure.code() == ErrorCode.CORRUPTION) {
                throw new AssertionError("A request to region " + region + " has failed", failure);
            }
            lastFailure = failure;
            return null;
        }
    }

    private <T> T untilDone(String region, Function<ItemStore, T> operation) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            T answer = attempt(region, operation);
            if (answer != null) {
                return answer;
            }
            scheduler.pause(PAUSE);
        }
        throw new AssertionError("Region " + region + " does not go on: " + clusters.get(region), lastFailure);
    }
}
