package io.partita.engine.partitions.capacity;

import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static io.partita.engine.partitions.capacity.CapacityBench.TABLE;
import static io.partita.engine.partitions.capacity.CapacityBench.put;
import static io.partita.engine.partitions.capacity.CapacityBench.refusal;
import static io.partita.engine.partitions.capacity.CapacityBench.units;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.CapacityReport;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.capacity.HotKey;
import io.partita.engine.api.capacity.PartitionUse;
import io.partita.engine.api.capacity.ServiceQuotas;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.error.Throttling;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.ResourcePolicy;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How much passes, in virtual time. */
@Tag("ci")
final class ThrottlingTest {
    private static final Duration STEP = Duration.ofMillis(20);

    private CapacityBench bench = new CapacityBench(1, CapacityOptions.THROTTLING);
    private final ItemStore store = bench.store();

    @AfterEach
    void close() {
        bench.close();
    }

    private void useNodes(int count, CapacityOptions options) {
        bench.close();
        bench = new CapacityBench(count, options);
    }

    /** The writes a second that some offers get, each of which is made 50 times a second. */
    private double[] rates(int seconds, IntSupplier... offers) {
        double[] rates = new double[offers.length];
        bench.run(
                Duration.ofSeconds(seconds),
                STEP,
                () -> IntStream.range(0, offers.length)
                        .forEach(i -> rates[i] += (double) offers[i].getAsInt() / seconds));
        return rates;
    }

    private IntSupplier spread(int node, int count) {
        Random random = new Random(node);
        return () -> bench.write(node, count, i -> "k" + random.nextInt(1000));
    }

    private IntSupplier oneKeyIn(int partition, int node, int count) {
        String key = bench.keysIn(partition, 1).get(0);
        return () -> bench.write(node, count, i -> key);
    }

    @ParameterizedTest
    @CsvSource({"1, 5", "1, 100", "3, 5", "3, 100"})
    void theAdmittedRateIsThatOfTheUnits(int nodes, int units) {
        useNodes(nodes, CapacityOptions.THROTTLING);
        bench.create(units(1, units));
        double[] rates = rates(
                100,
                IntStream.range(0, nodes)
                        .mapToObj(node -> spread(node, 1 + units / 25))
                        .toArray(IntSupplier[]::new));
        assertThat(Arrays.stream(rates).sum()).isCloseTo(units, withinPercentage(5));
        assertThat(Arrays.stream(rates).min().orElseThrow()).isPositive();
    }

    @Test
    void withoutThrottlingAllPassesAndIsMetered() {
        useNodes(1, CapacityOptions.OFF);
        bench.create(units(1, 1));
        assertThat(rates(10, spread(0, 10))[0]).isEqualTo(500);
        assertThat(bench.store()
                        .capacity()
                        .describe(TABLE)
                        .usage()
                        .get(new Dimension(Dimension.TABLE, Direction.WRITE)))
                .isEqualTo(new CapacityReport.Usage(5000, 500, 0));
    }

    @ParameterizedTest
    @CsvSource({"1, 100, 1000", "1, 900, 3000", "3, 900, 3000"})
    void unusedUnitsAreKeptForFiveMinutes(int nodes, int idleSeconds, int burst) {
        useNodes(nodes, CapacityOptions.THROTTLING);
        bench.create(units(1, 10));
        bench.idle(Duration.ofSeconds(idleSeconds));
        assertThat(rates(5, oneKeyIn(0, 0, 18))[0] * 5 - 50).isCloseTo(burst, withinPercentage(5));
        assertThat(rates(50, oneKeyIn(0, nodes - 1, 1))[0]).isCloseTo(10, withinPercentage(5));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aHotPartitionGetsWhatTheOthersLeave(int nodes) {
        useNodes(nodes, CapacityOptions.THROTTLING);
        bench.create(units(1, 400));
        IntSupplier[] offers = {
            oneKeyIn(0, 0, 3), oneKeyIn(1, nodes - 1, 1), oneKeyIn(2, nodes - 1, 1), oneKeyIn(3, nodes / 2, 1)
        };
        assertThat(rates(20, offers)).containsExactly(new double[] {150, 50, 50, 50}, within(0.01));

        offers[0] = oneKeyIn(0, 0, 18);
        rates(10, offers);
        double[] crowded = rates(20, offers);
        assertThat(crowded[0]).isCloseTo(250, withinPercentage(5));
        assertThat(Arrays.copyOfRange(crowded, 1, 4)).containsExactly(new double[] {50, 50, 50}, within(0.01));
    }

    @Test
    void onePartitionTakesAThousandWritesAndSplitsOnlyIfThatHelps() {
        bench.create(units(1, 4000));
        assertThat(rates(40, oneKeyIn(0, 0, 30))[0]).isCloseTo(1000, withinPercentage(5));
        bench.write(0, 100, i -> bench.keysIn(0, 1).get(0));
        assertThat(refusal(() -> store.write(put(bench.keysIn(0, 1).get(0)))).reason())
                .isEqualTo("TableWriteKeyRangeThroughputExceeded");
        assertThat(bench.partitions().partitions()).hasSize(4);

        List<String> keys = bench.keysIn(1, 30);
        IntSupplier offer = () -> bench.write(0, keys.size(), keys::get);
        rates(45, offer);
        assertThat(bench.partitions().partitions()).hasSize(5);
        assertThat(rates(5, offer)[0]).isGreaterThan(1400);
    }

    @Test
    void aTableGetsThePartitionsThatItsUnitsNeed() {
        bench.create(units(1, 10_000));
        bench.idle(Duration.ofSeconds(10));
        assertThat(bench.partitions().partitions()).hasSize(16);
        assertThat(store.capacity().totals().splits()).isEqualTo(12);
    }

    @Test
    void anIndexWithoutUnitsHoldsBackTheWritesOfItsTable() {
        bench.create(
                units(100, 100).and(CapacityChange.of("by-g", new UnitRates(1, 2), UnitRates.NONE, UnitRates.NONE)),
                Samples.global("by-g", "g", IndexProjection.ALL));
        Runnable write = () ->
                store.write(new WriteRequest.Put(TABLE, item("pk", "k" + bench.date, "g", "g"), WriteOptions.DEFAULT));
        assertThat(rates(50, () -> refusal(write) == null ? 1 : 0)[0]).isCloseTo(2, withinPercentage(5));
        assertThat(refusal(write)).isEqualTo(new Throttling(Throttling.Cause.PROVISIONED, true, TABLE, "by-g", true));

        Runnable query = () -> store.query(
                new QueryRequest(TABLE, "by-g", KeyCondition.of(AttributeValue.of("g")), true, ReadOptions.DEFAULT));
        assertThat(rates(100, () -> refusal(query) == null ? 1 : 0)[0]).isCloseTo(3, withinPercentage(5));
        assertThat(refusal(() -> store.get(new GetRequest(TABLE, key("a"), Projection.ALL, true))))
                .isNull();
    }

    @Test
    void aBatchIsAdmittedItemByItemAndTheRestIsNotWritten() {
        bench.create(units(8, 8));
        List<WriteRequest> writes =
                IntStream.range(0, 25).mapToObj(i -> put("k" + i)).toList();
        List<WriteRequest> left =
                store.batchWrite(new BatchWriteRequest(writes)).unprocessed();
        assertThat(left).hasSize(17);
        assertThat(store.describeTable(TABLE).size().items()).isEqualTo(8);
        assertThat(refusal(() -> store.batchWrite(new BatchWriteRequest(left)))).isNotNull();

        List<PrimaryKey> keys =
                IntStream.range(0, 25).mapToObj(i -> key("k" + i)).toList();
        BatchGetResponse read = store.batchGet(new BatchGetRequest(TABLE, keys, Projection.ALL, true));
        assertThat(read.items()).hasSize(8);
        assertThat(refusal(() -> store.batchGet(new BatchGetRequest(TABLE, read.unprocessed(), Projection.ALL, true))))
                .isNotNull();
    }

    @Test
    void aTransactionPassesWholeOrNotAtAll() {
        bench.create(units(1, 4));
        TransactWriteRequest first = new TransactWriteRequest(
                IntStream.range(0, 40).mapToObj(i -> put("k" + i)).toList(), null);
        assertThat(store.commit(first).writeUnits()).isEqualTo(80);
        bench.idle(Duration.ofSeconds(10));
        StoreException cancelled = catchThrowableOfType(
                StoreException.class,
                () -> store.transactWrite(new TransactWriteRequest(List.of(put("a"), put("b")), null)));
        assertThat(cancelled.reasons())
                .extracting(StoreException.Reason::code)
                .containsExactly("ProvisionedThroughputExceeded", "ProvisionedThroughputExceeded");

        TransactWriteRequest large = new TransactWriteRequest(
                IntStream.range(0, 200).mapToObj(i -> put("large" + i)).toList(), null);
        assertThatThrownBy(() -> store.commit(large)).hasMessageStartingWith(RefusalTexts.BEYOND_CAPACITY);
        assertThat(store.describeTable(TABLE).size().items()).isEqualTo(40);
        bench.idle(Duration.ofMinutes(2));
        assertThat(store.commit(large).writeUnits()).isEqualTo(400);
    }

    @Test
    void aFalseConditionCostsAndAMalformedRequestDoesNot() {
        bench.create(units(1, 8));
        for (int i = 0; i < 50; i++) {
            assertThatThrownBy(() -> store.write(new WriteRequest.Put(TABLE, item("pk", 1), WriteOptions.DEFAULT)))
                    .hasMessageContaining("Type mismatch");
        }
        WriteRequest refused = new WriteRequest.Delete(TABLE, key("a"), WriteOptions.onlyIf(Samples.equal("v", 1)));
        assertThat(store.writeEach(Collections.nCopies(3, refused)))
                .extracting(outcome -> ((WriteOutcome.Failed) outcome).failure().code())
                .containsExactly(
                        ErrorCode.CONDITIONAL_CHECK_FAILED, ErrorCode.CONDITIONAL_CHECK_FAILED, ErrorCode.THROTTLED);
        assertThat(refusal(() -> store.write(put("a")))).isNotNull();
    }

    @Test
    void anOnDemandTableKeepsToItsMaximumUntilThatIsRemoved() {
        bench.create(CapacityChange.of(Dimension.TABLE, UnitRates.NONE, new UnitRates(0, 20), UnitRates.NONE));
        assertThat(rates(50, oneKeyIn(0, 0, 2))[0]).isCloseTo(20, withinPercentage(5));
        bench.write(0, 50, i -> "a");
        assertThat(refusal(() -> store.write(put("a"))).reason()).isEqualTo("TableWriteMaxOnDemandThroughputExceeded");
        bench.change(CapacityChange.of(
                Dimension.TABLE, UnitRates.NONE, new UnitRates(0, CapacityChange.NO_MAXIMUM), UnitRates.NONE));
        assertThat(rates(2, oneKeyIn(0, 0, 2))[0]).isEqualTo(100);
    }

    @Test
    void anOnDemandTableTakesTwiceItsPeakHalfAnHourLater() {
        bench.create(CapacityChange.NONE);
        List<String> keys = IntStream.range(0, 4)
                .mapToObj(partition -> bench.keysIn(partition, 1).get(0))
                .toList();
        keys.forEach(key -> store.write(
                new WriteRequest.Put(TABLE, item("pk", key, "v", Samples.text(399 * 1024)), WriteOptions.DEFAULT)));
        bench.run(Duration.ofMinutes(2), Duration.ofMillis(50), () -> keys.forEach(key -> bench.read(0, key)));
        bench.idle(Duration.ofMinutes(27));
        assertThat(bench.settings().warmOf(Dimension.TABLE)).isEqualTo(ServiceQuotas.ON_DEMAND);
        bench.idle(Duration.ofMinutes(4));
        assertThat(bench.settings().warmOf(Dimension.TABLE)).isEqualTo(new UnitRates(16_000, 4_000));
        assertThat(bench.partitions().partitions()).hasSize(8);
    }

    @Test
    void theHottestKeysOfAllNodesAreFoundAmongMany() {
        useNodes(2, CapacityOptions.OFF);
        bench.create(CapacityChange.NONE);
        AtomicInteger others = new AtomicInteger();
        bench.run(
                Duration.ofSeconds(5),
                CapacityBench.ROUND,
                () -> bench.write(
                        1, 2_000, i -> i % 5 == 0 ? "hot" : i % 10 == 1 ? "warm" : "k" + others.incrementAndGet()));
        List<HotKey> keys = bench.store().capacity().hotKeys(TABLE);
        assertThat(keys)
                .hasSizeLessThanOrEqualTo(100)
                .extracting(HotKey::key)
                .startsWith(AttributeValue.of("hot"), AttributeValue.of("warm"));
        assertThat(keys.get(0).units()).isCloseTo(10_000, withinPercentage(10));
        bench.idle(Duration.ofMinutes(2));
        assertThat(bench.store().capacity().hotKeys(TABLE)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theUseOfEachPartitionIsKnownToAllNodes(boolean throttles) {
        useNodes(2, throttles ? CapacityOptions.THROTTLING : CapacityOptions.OFF);
        bench.create(CapacityChange.NONE);
        List<String> hot = bench.keysIn(2, 50);
        List<String> warm = bench.keysIn(0, 50);
        bench.run(Duration.ofSeconds(12), CapacityBench.ROUND, () -> {
            bench.write(1, 150, i -> hot.get(i % 50));
            bench.write(0, 20, warm::get);
            bench.store().scan(new ScanRequest(TABLE, null, 0, 1, ReadOptions.DEFAULT.withLimit(1)));
        });
        assertThat(rates(Direction.WRITE)).usingComparatorWithPrecision(80.0).containsExactly(100, 0, 750, 0);
        assertThat(rates(Direction.READ)).usingComparatorWithPrecision(0.1).containsExactly(0.6, 0.6, 0.6, 0.6);
        bench.idle(Duration.ofSeconds(11));
        assertThat(rates(Direction.WRITE)).containsOnly(0);
    }

    private double[] rates(Direction direction) {
        return bench.store().capacity().partitions(TABLE).stream()
                .filter(use -> use.dimension().direction() == direction)
                .mapToDouble(PartitionUse::unitsPerSecond)
                .toArray();
    }

    @Test
    void aClockThatJumpsChangesNoRate() {
        bench.create(units(1, 10));
        for (Duration jump : List.of(Duration.ZERO, Duration.ofDays(400), Duration.ofDays(-800))) {
            bench.date = bench.date.plus(jump);
            assertThat(rates(40, spread(0, 1))[0]).isCloseTo(10, withinPercentage(5));
        }
    }

    @Test
    void theRepeatOfACommittedTransactionIsNotRefused() {
        bench.create(units(1, 1));
        List<WriteRequest> writes =
                IntStream.range(0, 10).mapToObj(i -> CapacityBench.put("k" + i)).toList();
        TransactWriteRequest request = new TransactWriteRequest(writes, new RequestToken("first"));
        store.transactWrite(request);
        assertThatThrownBy(() -> store.transactWrite(new TransactWriteRequest(writes, new RequestToken("second"))))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.TRANSACTION_CANCELED));
        assertThat(store.transactWrite(request).consumed().writeUnits()).isZero();
    }

    @Test
    void largeItemsOfOneKeyGetAllUnitsOfATableOnDemand() {
        bench.create(CapacityChange.of(Dimension.TABLE, UnitRates.NONE, new UnitRates(0, 10), UnitRates.NONE));
        WriteRequest large = new WriteRequest.Put(
                TABLE, Samples.item("pk", "hot", "text", "x".repeat(102_000)), WriteOptions.DEFAULT);
        assertThat(rates(500, () -> CapacityBench.refusal(() -> store.write(large)) == null ? 100 : 0)[0])
                .isCloseTo(10, withinPercentage(5));
    }

    @Test
    void theStreamsOfATableWithAPolicyEndWithIt() {
        bench.create(units(1, 1));
        store.updateTable(new TableUpdate.SwitchStream(TABLE, StreamView.NEW_IMAGE));
        store.updateTable(new TableUpdate.SetPolicy(TABLE, ResourcePolicy.OF_TABLE, "{}", null));
        assertThat(bench.catalog().streams().all()).hasSize(1);
        store.deleteTable(TABLE);
        assertThat(bench.catalog().streams().all()).isEmpty();
    }

    @Test
    void aForkUsesTheUnitsOfItsTable() {
        bench.create(units(1, 1));
        String draft = "0".repeat(32);
        String fork = new ForkName(TABLE, draft, 1).text();
        store.draft(new DraftRequest(DraftRequest.Step.BEGIN_IN_PROCESS, draft));
        store.createTable(TableDefinition.of(fork, store.definition(TABLE).key()));
        PrimaryKey key = PrimaryKey.of(AttributeValue.of("k"));
        Consumer<String> reads = table -> store.get(new GetRequest(table, key, Projection.ALL, true));

        assertThatThrownBy(() -> IntStream.range(0, 1_000).forEach(read -> reads.accept(fork)))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        refusal -> assertThat(refusal.throttling().table()).isEqualTo(TABLE));
        assertThatThrownBy(() -> reads.accept(TABLE))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        refusal -> assertThat(refusal.throttling()).isNotNull());
    }
}
