package io.partita.engine.partitions.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import io.partita.engine.partitions.partition.transactions.LedgerState;
import io.partita.engine.partitions.partition.transactions.OpenTransaction;
import io.partita.engine.partitions.replicaset.IndexBacklog;
import io.partita.engine.partitions.replicaset.LocalReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.replication.SingleReplicaGroup;
import io.partita.engine.partitions.routing.FixedTables;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A transaction over replica sets 1 and 2, whose coordinator stops before one of its commands: begin (0), prepare (1, 2),
 * decide (3), finish (4, 5), forget (6). In one replica set the commands are claim (0), write (1), close (2).
 */
final class CoordinatorTest {
    private static final int DECIDE = 3;
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final ReadOptions STRONG = ReadOptions.DEFAULT.withConsistent(true);

    private final List<Replica> replicas = new ArrayList<>();
    private final List<ReplicaSet> sets = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong numbers = new AtomicLong();
    private final Table table;
    private final Recovery recovery;
    private List<String> keys;
    private TransactWriteRequest request;

    CoordinatorTest() {
        for (int id = 0; id < 3; id++) {
            Replica replica = Replica.open(OrderedStores.inMemory(), id);
            replicas.add(replica);
            sets.add(new LocalReplicaSet(
                    new SingleReplicaGroup(replica, GroupLimits.DEFAULT),
                    () -> replica,
                    IndexBacklog.IGNORED,
                    null,
                    new LedgerClient(sets::get)));
        }
        List<IndexDefinition> indexes = List.of(
                Samples.local("local", "n", AttributeType.N, IndexProjection.ALL),
                Samples.global("global", "g", IndexProjection.ALL));
        TableDefinition definition = new TableDefinition("table", Samples.PK_SK, List.of(), indexes, Map.of());
        apply(0, new CatalogCommand.CreateTable(definition, NOW, 2, new Placement(List.of(1, 2))));
        table = Objects.requireNonNull(replicas.get(0).catalog().table("table"));
        apply(1, new CatalogCommand.AdoptTable(table));
        apply(2, new CatalogCommand.AdoptTable(table));
        recovery = new Recovery(sets::get, replicas.get(0)::catalog, nanos::get);
        writeIn(1, 2);
    }

    private void writeIn(int... replicaSetIds) {
        keys = IntStream.of(replicaSetIds).mapToObj(this::keyIn).toList();
        request = new TransactWriteRequest(
                keys.stream().map(CoordinatorTest::increment).toList(), new RequestToken("token"));
    }

    private void apply(int replicaSetId, Command command) {
        sets.get(replicaSetId).propose(List.of(command)).get(0).get();
    }

    private Partition partition(String key) {
        return table.partitions().owner(Keyspace.hashOf(table.items().keyOf(Samples.key(key, 0))));
    }

    private String keyIn(int replicaSetId) {
        return IntStream.range(0, 100)
                .mapToObj(i -> "key " + i)
                .filter(key -> partition(key).replicaSetId() == replicaSetId)
                .findFirst()
                .orElseThrow();
    }

    private static WriteRequest increment(String key) {
        Update update = new Update(List.of(new Update.Add(Samples.path("n"), Samples.value(1))));
        return new WriteRequest.UpdateItem("table", Samples.key(key, 0), update, WriteOptions.DEFAULT);
    }

    private ItemStore router(ReplicaSets coordinated, Instant date) {
        return FixedTables.store(
                replicas.get(0)::catalog,
                sets::get,
                false,
                new Coordinator(coordinated, () -> date, numbers::incrementAndGet));
    }

    private ItemStore router() {
        return router(sets::get, NOW);
    }

    /** Sends the request to a coordinator, to which something happens before one of its commands. */
    private void write(int step, Instant date, Runnable event) {
        AtomicInteger steps = new AtomicInteger();
        ReplicaSets interrupted = id -> {
            if (steps.getAndIncrement() == step) {
                event.run();
            }
            return sets.get(id);
        };
        router(interrupted, date).transactWrite(request);
    }

    private void dieBefore(int step, Instant date) {
        assertThatThrownBy(() -> write(step, date, () -> {
                    throw new IllegalStateException("killed");
                }))
                .hasMessage("killed");
    }

    private void pass(Duration time) {
        for (long second = 0; second <= time.toSeconds(); second++) {
            recovery.step(replicas);
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        }
    }

    private void assertDone(int times) {
        for (String key : keys) {
            assertThat(router().get(new GetRequest("table", Samples.key(key, 0), Projection.ALL, true))
                            .item())
                    .isEqualTo(times == 0 ? null : Samples.item("pk", key, "sk", 0, "n", times));
        }
    }

    private void assertNothingLeft() {
        assertThat(replicas).allMatch(replica -> replica.prepared().count() == 0);
        assertThat(OpenTransaction.read(replicas.get(0).store(), 1)).isEmpty();
        assertThat(LedgerState.read(replicas.get(0).store()).transactions()).isZero();
    }

    static IntStream steps() {
        return IntStream.rangeClosed(0, 6);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void recoveryFinishesWhatADeadCoordinatorLeftWhateverItsDateWas(int step) {
        dieBefore(step, NOW.plus(Duration.ofDays(1)));
        assertDone(step > DECIDE ? 1 : 0);
        pass(Recovery.PATIENCE);
        assertNothingLeft();
        assertDone(step > DECIDE ? 1 : 0);
        router().transactWrite(request);
        assertDone(1);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aCoordinatorThatComesBackAfterAnHourReportsWhatHappened(int step) {
        StoreException failure =
                catchThrowableOfType(StoreException.class, () -> write(step, NOW, () -> pass(Duration.ofHours(1))));
        boolean cancelled = step > 0 && step <= DECIDE;
        assertThat(failure == null ? null : failure.code()).isEqualTo(cancelled ? ErrorCode.UNAVAILABLE : null);
        assertDone(cancelled ? 0 : 1);
        assertNothingLeft();
    }

    @Test
    void recoveryLeavesAYoungTransactionAloneWhateverItsDateIs() {
        write(DECIDE, Instant.EPOCH, () -> pass(Recovery.PATIENCE.minusSeconds(1)));
        assertDone(1);
    }

    @Test
    void aTokenLastsTenMinutesWhateverTheDatesOfCoordinatorsAre() {
        router().transactWrite(request);
        pass(Duration.ofMinutes(10));
        router(sets::get, NOW.plus(Duration.ofDays(1))).transactWrite(request);
        router(sets::get, NOW.minus(Duration.ofDays(1))).transactWrite(request);
        assertDone(1);
        pass(Duration.ofSeconds(20));
        router().transactWrite(request);
        assertDone(2);
    }

    @Test
    void anEmptyLedgerWritesNothingIntoTheLog() {
        long before = replicas.get(0).appliedIndex();
        pass(Duration.ofMinutes(1));
        assertThat(replicas.get(0).appliedIndex()).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aStrongScanSeesAllOfACommittedTransaction(int step) {
        dieBefore(step, NOW);
        assertThat(router().scan(new ScanRequest("table", null, 0, 1, STRONG)).items())
                .hasSize(step > DECIDE ? 2 : 0);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aStrongCountSeesAllOfACommittedTransaction(int step) {
        dieBefore(step, NOW);
        assertThat(router().count("table", null, true)).hasValue(step > DECIDE ? 2 : 0);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aStrongQueryOfALocalIndexSeesACommittedTransaction(int step) {
        dieBefore(step, NOW);
        KeyCondition key = new KeyCondition(Samples.value(keys.get(1)), null);
        assertThat(router().query(new QueryRequest("table", "local", key, true, STRONG))
                        .items())
                .hasSize(step > DECIDE ? 1 : 0);
    }

    @Test
    void itemsOfOneReplicaSetAreOneCommandThereAndARepetitionIsNone() {
        writeIn(1);
        long before = replicas.get(1).appliedIndex();
        router().transactWrite(request);
        router().transactWrite(request);
        assertThat(replicas.get(1).appliedIndex()).isEqualTo(before + 1);
        assertDone(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRepetitionSettlesTheClaimOfADeadCoordinator(int step) {
        writeIn(1);
        dieBefore(step, NOW);
        assertNothingLeft();
        pass(Duration.ofMinutes(10));
        router().transactWrite(request);
        assertDone(1);
        pass(Duration.ofMinutes(21));
        assertThat(replicas)
                .noneMatch(replica -> LedgerState.read(replica.store()).hasTokens());
    }

    @Test
    void anOvertakenCoordinatorWritesNothingEvenAfterAnHour() {
        writeIn(1);
        StoreException failure = catchThrowableOfType(
                StoreException.class,
                () -> write(1, NOW, () -> {
                    router().transactWrite(request);
                    pass(Duration.ofHours(1));
                }));
        assertThat(failure.code()).isEqualTo(ErrorCode.TRANSACTION_IN_PROGRESS);
        assertDone(1);
    }

    @Test
    void theTokenOfAWrittenClaimIsRefusedWithOtherItems() {
        writeIn(1);
        dieBefore(2, NOW);
        for (int[] others : new int[][] {{2}, {1, 2}}) {
            writeIn(others);
            assertThat(catchThrowableOfType(StoreException.class, () -> router().transactWrite(request))
                            .code())
                    .isEqualTo(ErrorCode.TOKEN_MISMATCH);
        }
    }

    @Test
    void theTokenOfAnUnwrittenClaimIsFreeForOtherItems() {
        writeIn(1);
        dieBefore(1, NOW);
        writeIn(1, 2);
        router().transactWrite(request);
        assertDone(1);
    }

    @Test
    void changeRecordsNameTheirTransactions() {
        router().transactWrite(request);
        router().transactWrite(new TransactWriteRequest(List.of(increment(keys.get(0))), null));
        router().write(increment(keys.get(0)));
        TransactionId both = new TransactionId(NOW.toEpochMilli(), 1);
        assertThat(changes(keys.get(0)))
                .extracting(ChangeRecord::transaction)
                .containsExactly(both, new TransactionId(NOW.toEpochMilli(), 2), null);
        assertThat(changes(keys.get(1))).extracting(ChangeRecord::transaction).containsExactly(both);
    }

    private List<ChangeRecord> changes(String key) {
        Partition partition = partition(key);
        ChangeLog log = replicas.get(partition.replicaSetId()).changes();
        return log.read(partition.id(), 0, log.last(partition.id()), 10, 10_000);
    }
}
