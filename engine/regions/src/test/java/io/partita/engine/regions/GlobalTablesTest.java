package io.partita.engine.regions;

import static io.partita.engine.api.contract.Samples.PK;
import static io.partita.engine.api.contract.Samples.global;
import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.item.Vectors;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.VectorDistance;
import io.partita.engine.api.table.VectorIndex;
import io.partita.engine.partitions.catalog.StreamShard;
import io.partita.engine.partitions.catalog.TableStream;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.keyspace.Origin;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.partition.shards.ShardRead;
import io.partita.engine.partitions.partition.shards.ShardRecord;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.routing.ItemState;
import io.partita.engine.partitions.routing.ItemStates;
import io.partita.engine.regions.link.RegionParts;
import io.partita.engine.regions.link.TombstoneSweep;
import io.partita.engine.regions.message.RegionMessages;
import io.partita.engine.regions.message.RegionRequest;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What users of global tables see. The simulation has the faults of clusters. */
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
@Tag("ci")
final class GlobalTablesTest {
    private static final String TABLE = "items";

    private final LocalRegions regions = new LocalRegions();

    @BeforeEach
    void createTable() {
        regions.get("a").createTable(TableDefinition.of(TABLE, PK));
    }

    @AfterEach
    void close() {
        regions.close();
    }

    private void add(String at, String region) throws Exception {
        regions.get(at).updateTable(new TableUpdate.AddReplica(TABLE, region));
        Eventually.holds(() -> assertThat(others(at)).containsEntry(region, TableDescription.Status.ACTIVE));
    }

    private Map<String, TableDescription.Status> others(String region) {
        return regions.get(region).definition(TABLE).settings().replication().others();
    }

    private void put(String region, String key, Object value) {
        regions.get(region).write(new WriteRequest.Put(TABLE, item("pk", key, "v", value), WriteOptions.DEFAULT));
    }

    private void delete(String region, String key) {
        regions.get(region).write(new WriteRequest.Delete(TABLE, key(key), WriteOptions.DEFAULT));
    }

    private void awaitItems(String names, Item... items) throws Exception {
        for (String region : names.split(" ", -1)) {
            Eventually.holds(() -> {
                assertThat(regions.get(region).listTables()).contains(TABLE);
                assertThat(regions.get(region)
                                .scan(new ScanRequest(TABLE, null, 0, 1, ReadOptions.DEFAULT))
                                .items())
                        .as(region)
                        .containsExactlyInAnyOrder(items);
            });
        }
    }

    private void cutOff(String region, String seenFrom) throws Exception {
        regions.away.add(region);
        for (String name : List.of(region, seenFrom)) {
            Eventually.holds(() -> assertThat(regions.get(name).replicas(TABLE))
                    .anyMatch(replica -> "no connection".equals(replica.problem())));
        }
    }

    @Test
    void theLastWriterWinsAndAWriteBeatsWhatItHasSeen() throws Exception {
        put("a", "old", 0);
        add("a", "b");
        regions.moveDate("b", Duration.ofHours(1));
        cutOff("b", "a");
        put("b", "x", "ahead");
        put("a", "x", "behind");
        delete("b", "old");
        put("a", "old", 1);
        regions.away.clear();
        awaitItems("a b", item("pk", "x", "v", "ahead"));
        put("a", "x", "seen");
        put("a", "old", 2);
        awaitItems("a b", item("pk", "x", "v", "seen"), item("pk", "old", "v", 2));
    }

    @Test
    void aVectorIndexIsInEachRegionAndFindsWhatAnotherHasWritten() throws Exception {
        regions.get("a")
                .updateTable(new TableUpdate.AddVectorIndex(
                        TABLE,
                        new VectorIndex(
                                "near", "e", 1, VectorDistance.EUCLIDEAN, null, List.of(), IndexProjection.ALL)));
        Eventually.holds(
                () -> assertThat(regions.get("a").describeTable(TABLE).indexes().values())
                        .allMatch(index -> index.status() == TableDescription.Status.ACTIVE));
        add("a", "b");
        float[] vector = {1};
        regions.get("a")
                .write(new WriteRequest.Put(
                        TABLE,
                        Item.of(Map.of("pk", AttributeValue.of("x"), "e", Vectors.of(vector))),
                        WriteOptions.DEFAULT));
        Eventually.holds(() -> assertThat(regions.get("b")
                        .search(SearchRequest.of(TABLE, "near", vector, 1))
                        .matches())
                .extracting(SearchResponse.Match::item)
                .containsExactly(item("pk", "x")));
    }

    @Test
    void aWriteThatChangesNothingLeavesTheRegionsEqual() throws Exception {
        put("a", "x", 0);
        add("a", "b");
        cutOff("b", "a");
        put("b", "x", 1);
        put("a", "x", 0);
        regions.away.clear();
        awaitItems("a b", item("pk", "x", "v", 1));
    }

    @Test
    void aRegionThatWasAwayForDaysIsCopiedAgainAndNoDeletedItemReturns() throws Exception {
        put("a", "deleted", 0);
        add("a", "b");
        cutOff("b", "a");
        put("b", "deleted", 1);
        put("b", "of b", 1);
        delete("a", "deleted");
        put("a", "of a", 1);
        for (String region : List.of("a", "b")) {
            regions.moveDate(region, Duration.ofDays(3));
            trimStream(region);
        }
        assertThatThrownBy(() -> sweep("a")).hasMessage("no connection");
        assertThat(tombstones("a")).containsExactly(key("deleted"));
        regions.away.clear();
        awaitItems("a b", item("pk", "of a", "v", 1), item("pk", "of b", "v", 1));
        Eventually.holds(() -> {
            sweep("a");
            assertThat(tombstones("a")).isEmpty();
        });
    }

    @Test
    void whileARegionIsAwayOnlyTombstonesAreKeptForIt() throws Exception {
        int items = 100;
        regions.hurries = true;
        add("a", "b");
        cutOff("b", "a");
        long empty = regions.storedBytes("a");
        String text = "x".repeat(1_000);
        for (int day = 1; day <= 7; day++) {
            for (int i = 0; i < items; i++) {
                for (int version = 0; version < 5; version++) {
                    put("a", "kept " + i, text + day + version);
                }
                put("a", "deleted " + day + "-" + i, text);
                delete("a", "deleted " + day + "-" + i);
            }
            long bound = empty + items * (text.length() + 150L) + 70L * day * items;
            assertThat(regions.storedBytes("a")).isGreaterThan(5 * bound);
            LocalRegions.NAMES.forEach(region -> regions.moveDate(region, Duration.ofHours(25)));
            Eventually.holds(() -> assertThat(regions.storedBytes("a")).isLessThan(bound));
        }
        regions.away.clear();
        awaitItems(
                "b",
                IntStream.range(0, items)
                        .mapToObj(i -> item("pk", "kept " + i, "v", text + "74"))
                        .toArray(Item[]::new));
        Eventually.holds(() -> {
            sweep("a");
            assertThat(tombstones("a")).isEmpty();
        });
    }

    /** Removes all records, as the upkeep does after a day. */
    private void trimStream(String region) {
        EngineParts engine = regions.parts(region).engine();
        TableStream stream = engine.catalog().catalog().streams().all().get(0);
        for (StreamShard shard : stream.shards()) {
            ReplicaSet set = engine.sets().set(shard.replicaSetId());
            for (ShardRecord record : set.read(
                            new ShardRead(stream.table(), stream.keys(shard), 0, 0, Streams.MAX_RECORDS))
                    .records()) {
                set.propose(List.of(new UpkeepCommand.TrimShard(stream.keys(shard), record.position())))
                        .forEach(Pending::get);
            }
        }
    }

    private void sweep(String region) {
        RegionParts parts = regions.parts(region);
        new TombstoneSweep(parts, RegionalStore.TOMBSTONES).sweep(parts.tables().get(0), () -> true);
    }

    private List<PrimaryKey> tombstones(String region) {
        RegionParts parts = regions.parts(region);
        List<PrimaryKey> keys = new ArrayList<>();
        for (byte[] from = {}; from != null; ) {
            ItemStates.KeyPage page = parts.states().tombstones(parts.tables().get(0), from, Long.MAX_VALUE);
            keys.addAll(page.keys());
            from = page.next();
        }
        return keys;
    }

    @Test
    void changesOfDifferentPartsInDifferentRegionsAreAllKept() throws Exception {
        add("a", "b");
        cutOff("b", "a");
        regions.get("a").updateTable(new TableUpdate.AddIndex(TABLE, global("of_a", "g", IndexProjection.ALL)));
        regions.get("b").updateTable(new TableUpdate.AddIndex(TABLE, global("of_b", "h", IndexProjection.ALL)));
        regions.get("b").updateTable(new TableUpdate.SwitchTimeToLive(TABLE, "until", true));
        regions.get("a")
                .updateTable(new TableUpdate.Redefine(TABLE, TABLE, List.of(), Map.of("partita:scan", "allow")));
        regions.away.clear();
        for (String region : List.of("a", "b")) {
            Eventually.holds(() -> {
                TableDefinition table = regions.get(region).definition(TABLE);
                assertThat(table.indexes()).extracting(IndexDefinition::name).containsExactlyInAnyOrder("of_a", "of_b");
                assertThat(table.tags()).containsEntry("partita:scan", "allow");
                assertThat(regions.get(region).timeToLive(TABLE).attribute()).isEqualTo("until");
            });
        }
        regions.get("b").updateTable(new TableUpdate.DropIndex(TABLE, "of_a"));
        Eventually.holds(
                () -> assertThat(regions.get("a").definition(TABLE).indexes()).hasSize(1));
    }

    @Test
    void theOrderOfAnIndexReachesEveryRegion() throws Exception {
        add("a", "b");
        IndexDefinition hashed = global("by_g", "g", IndexProjection.ALL);
        IndexDefinition ordered =
                new IndexDefinition("by_g", hashed.scope(), hashed.key().inOrder(Set.of("g")), hashed.projection());
        regions.get("a").updateTable(new TableUpdate.AddIndex(TABLE, ordered));
        Eventually.holds(
                () -> assertThat(regions.get("b").definition(TABLE).indexes()).containsExactly(ordered));
        add("a", "c");
        Eventually.holds(
                () -> assertThat(regions.get("c").definition(TABLE).indexes()).containsExactly(ordered));

        regions.get("a").updateTable(new TableUpdate.DropIndex(TABLE, "by_g"));
        regions.get("a").updateTable(new TableUpdate.AddIndex(TABLE, hashed));
        Eventually.holds(
                () -> assertThat(regions.get("b").definition(TABLE).indexes()).containsExactly(hashed));
    }

    @Test
    void aRegionThatWasDroppedWhileAwayLearnsOfItAndCanJoinAgain() throws Exception {
        add("a", "b");
        add("b", "c");
        Eventually.holds(() -> assertThat(others("a")).containsKey("c"));
        regions.away.add("b");
        regions.get("c").updateTable(new TableUpdate.DropReplica(TABLE, "b"));
        put("a", "x", 1);
        regions.away.clear();
        Eventually.holds(() -> assertThat(regions.get("b").listTables()).isEmpty());
        Eventually.holds(() -> assertThat(others("a")).containsOnlyKeys("c"));
        add("c", "b");
        awaitItems("a b c", item("pk", "x", "v", 1));
        regions.get("a").deleteTable(TABLE);
        Eventually.holds(() -> assertThat(others("b")).containsOnlyKeys("c"));
        regions.get("b").deleteTable(TABLE);
        Eventually.holds(() -> assertThat(others("c")).isEmpty());
        awaitItems("c", item("pk", "x", "v", 1));
    }

    @Test
    void aRegionThatHasLostItsDataGetsThemBack() throws Exception {
        add("a", "b");
        put("b", "x", 1);
        awaitItems("a", item("pk", "x", "v", 1));
        regions.startEmpty("b");
        awaitItems("b", item("pk", "x", "v", 1));
    }

    @Test
    void aRegionThatHasLostItsSequenceJoinsAgainWithANewRange() throws Exception {
        ColumnDefinition id = new ColumnDefinition("id", AttributeType.N, "BIGINT")
                .withDefault(new ColumnDefault.Identity(false, "ids"));
        regions.get("a").updateTable(new TableUpdate.Redefine(TABLE, TABLE, List.of(id), Map.of()));
        add("a", "b");
        put("b", "x", 1);
        awaitItems("a", item("pk", "x", "v", 1));
        regions.startEmpty("b");
        Eventually.holds(() -> assertThat(others("a")).isEmpty());
        add("a", "b");
        awaitItems("b", item("pk", "x", "v", 1));
        assertThat(regions.get("b").definition(TABLE).tags()).containsEntry(TableSchema.IDENTITY_RANGE, "2");
    }

    @Test
    void aNewReplicaGetsTheUnitsThatTheTableHasNow() throws Exception {
        add("a", "b");
        TableSettings.Throughput units = new TableSettings.Throughput(700, 800);
        regions.get("a")
                .updateTable(new TableUpdate.Configure(TABLE, TableSettings.DEFAULT.withThroughput(units, Map.of())));
        add("a", "c");
        assertThat(regions.get("c").definition(TABLE).settings().throughput().rates())
                .isEqualTo(units.rates());
    }

    @Test
    void whatCannotWorkIsRefused() throws Exception {
        regions.get("c").createTable(TableDefinition.of(TABLE, PK));
        add("a", "b");
        regions.away.add("b");
        Map<TableUpdate, String> refusals = Map.of(
                new TableUpdate.AddReplica(TABLE, "a"), "the local region",
                new TableUpdate.AddReplica(TABLE, "b"), "already",
                new TableUpdate.AddReplica(TABLE, "c"), "already existed as tables",
                new TableUpdate.AddReplica(TABLE, "d"), "--peer-region d=URL. It knows b, c",
                new TableUpdate.DropReplica(TABLE, "c"), "not part of the global table",
                new TableUpdate.SwitchStream(TABLE, null), "drop the replicas first",
                new TableUpdate.Truncate(TABLE), "drop the replicas first",
                new TableUpdate.Redefine(TABLE, "renamed", List.of(), Map.of()), "drop the replicas first");
        refusals.forEach((update, text) ->
                assertThatThrownBy(() -> regions.get("a").updateTable(update)).hasMessageContaining(text));
        assertThatThrownBy(() -> regions.get("c").updateTable(new TableUpdate.AddReplica(TABLE, "b")))
                .hasMessageContaining("needs region b, which has failed: no connection");
    }

    @Test
    void aDamagedMessageIsRefused() {
        byte[] sound = RegionMessages.encode(new RegionRequest(
                "b",
                "a",
                "id",
                new RegionRequest.Merge(1, List.of(new ItemState(key("x"), item("pk", "x"), new Origin(1, "b"))))));
        Random random = new Random(Seeds.orElse(1));
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = Arrays.copyOf(sound, 1 + random.nextInt(sound.length));
            damaged[random.nextInt(damaged.length)] ^= (byte) (1 + random.nextInt(255));
            assertThat(catchThrowable(() -> regions.get("a").exchange(TABLE, damaged)))
                    .satisfiesAnyOf(
                            failure -> assertThat(failure).isNull(),
                            failure -> assertThat(failure).isInstanceOf(StoreException.class));
        }
    }
}
