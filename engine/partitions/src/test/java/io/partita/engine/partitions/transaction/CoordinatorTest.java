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
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.TransactionCommand.BeginTransaction;
import io.partita.engine.partitions.command.TransactionCommand.DecideTransaction;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionCommand.ForgetDecision;
import io.partita.engine.partitions.command.TransactionCommand.PrepareItems;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.older.LedgerRecovery;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import io.partita.engine.partitions.partition.transactions.LedgerState;
import io.partita.engine.partitions.partition.transactions.OpenTransaction;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A transaction of the ledger over replica sets 1 and 2, as the logs of release 0.2.0 have it, whose coordinator stopped before one of its commands: begin (0), prepare (1, 2),
 * decide (3), finish (4, 5), forget (6). In one replica set the commands are claim (0), write (1), close (2).
 */
final class CoordinatorTest {
    private static final int DECIDE = 3;
    private static final Instant NOW = ThreeSets.NOW;
    private static final ReadOptions STRONG = ReadOptions.DEFAULT.withConsistent(true);

    private final ThreeSets cluster = new ThreeSets();
    private final List<Replica> replicas = cluster.replicas;
    private final List<ReplicaSet> sets = cluster.sets;
    private List<String> keys;
    private TransactWriteRequest request;

    CoordinatorTest() {
        writeIn(1, 2);
    }

    private void writeIn(int... replicaSetIds) {
        keys = IntStream.of(replicaSetIds).mapToObj(cluster::keyIn).toList();
        request =
                new TransactWriteRequest(keys.stream().map(ThreeSets::increment).toList(), new RequestToken("token"));
    }

    private ItemStore router(ReplicaSets coordinated, Instant date) {
        return cluster.router(coordinated, date, ClusterState.EMPTY);
    }

    private ItemStore router() {
        return router(sets::get, NOW);
    }

    /** Sends the request to a coordinator, to which something happens before one of its commands. */
    private void write(int step, Runnable event) {
        router(cluster.interrupted(step, event), NOW).transactWrite(request);
    }

    private void dieBefore(int step) {
        assertThatThrownBy(() -> write(step, () -> {
                    throw new IllegalStateException("killed");
                }))
                .hasMessage("killed");
    }

    /** Puts the commands before a step into the logs, and returns the others. */
    private List<Runnable> logUntil(int step, Instant date) {
        request = new TransactWriteRequest(request.writes(), RequestToken.unique(new UUID(1, 2)));
        RepeatableRequest repeatable = new RepeatableRequest(request.token().text(), new byte[0], 0);
        TransactionId id = new TransactionId(date.toEpochMilli(), 1);
        List<byte[]> storageKeys = keys.stream()
                .map(key -> cluster.table.items().keyOf(Samples.key(key, 0)))
                .toList();
        IntFunction<Command> prepare = i -> new PrepareItems(
                id,
                List.of(new ItemCommand.PutItem(
                        storageKeys.get(i), Samples.item("pk", keys.get(i), "sk", 0, "n", 1), null, false)));
        List<Runnable> steps = List.of(
                () -> cluster.apply(0, new BeginTransaction(id, repeatable)),
                () -> cluster.apply(1, prepare.apply(0)),
                () -> cluster.apply(2, prepare.apply(1)),
                () -> cluster.apply(0, new DecideTransaction(id, true, storageKeys, repeatable, List.of(1, 1))),
                () -> cluster.apply(1, new FinishItems(id, storageKeys.subList(0, 1), true)),
                () -> cluster.apply(2, new FinishItems(id, storageKeys.subList(1, 2), true)),
                () -> cluster.apply(0, new ForgetDecision(id)));
        steps.subList(0, step).forEach(Runnable::run);
        return steps.subList(step, steps.size());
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
        logUntil(step, NOW.plus(Duration.ofDays(1)));
        assertDone(step > DECIDE ? 1 : 0);
        cluster.pass(LedgerRecovery.PATIENCE);
        assertNothingLeft();
        assertDone(step > DECIDE ? 1 : 0);
        router().transactWrite(request);
        assertDone(1);
    }

    @Test
    void recoveryLeavesAYoungTransactionAloneWhateverItsDateIs() {
        List<Runnable> rest = logUntil(DECIDE, Instant.EPOCH);
        cluster.pass(LedgerRecovery.PATIENCE.minusSeconds(1));
        rest.forEach(Runnable::run);
        assertDone(1);
    }

    @Test
    void aTokenLastsTenMinutesWhateverTheDatesOfCoordinatorsAre() {
        router().transactWrite(request);
        cluster.pass(Duration.ofMinutes(10));
        router(sets::get, NOW.plus(Duration.ofDays(1))).transactWrite(request);
        router(sets::get, NOW.minus(Duration.ofDays(1))).transactWrite(request);
        assertDone(1);
        cluster.pass(Duration.ofSeconds(20));
        router().transactWrite(request);
        assertDone(2);
    }

    @Test
    void anEmptyLedgerWritesNothingIntoTheLog() {
        long before = replicas.get(0).appliedIndex();
        cluster.pass(Duration.ofMinutes(1));
        assertThat(replicas.get(0).appliedIndex()).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aStrongScanSeesAllOfACommittedTransaction(int step) {
        logUntil(step, NOW);
        assertThat(router().scan(new ScanRequest("table", null, 0, 1, STRONG)).items())
                .hasSize(step > DECIDE ? 2 : 0);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aStrongCountSeesAllOfACommittedTransaction(int step) {
        logUntil(step, NOW);
        assertThat(router().count("table", null, true)).hasValue(step > DECIDE ? 2 : 0);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aStrongQueryOfALocalIndexSeesACommittedTransaction(int step) {
        logUntil(step, NOW);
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
        dieBefore(step);
        assertNothingLeft();
        cluster.pass(Duration.ofMinutes(10));
        router().transactWrite(request);
        assertDone(1);
        cluster.pass(Duration.ofMinutes(21));
        assertThat(replicas)
                .noneMatch(replica -> LedgerState.read(replica.store()).hasTokens());
    }

    @Test
    void anOvertakenCoordinatorWritesNothingEvenAfterAnHour() {
        writeIn(1);
        StoreException failure = catchThrowableOfType(
                StoreException.class,
                () -> write(1, () -> {
                    router().transactWrite(request);
                    cluster.pass(Duration.ofHours(1));
                }));
        assertThat(failure.code()).isEqualTo(ErrorCode.TRANSACTION_IN_PROGRESS);
        assertDone(1);
    }

    @Test
    void theTokenOfAWrittenClaimIsRefusedWithOtherItems() {
        writeIn(1);
        dieBefore(2);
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
        dieBefore(1);
        writeIn(1, 2);
        router().transactWrite(request);
        assertDone(1);
    }

    @Test
    void changeRecordsNameTheirTransactions() {
        router().transactWrite(request);
        router().transactWrite(new TransactWriteRequest(List.of(ThreeSets.increment(keys.get(0))), null));
        router().write(ThreeSets.increment(keys.get(0)));
        TransactionId both = new TransactionId(NOW.toEpochMilli(), 1);
        assertThat(cluster.changes(keys.get(0)))
                .extracting(ChangeRecord::transaction)
                .containsExactly(both, new TransactionId(NOW.toEpochMilli(), 2), null);
        assertThat(cluster.changes(keys.get(1)))
                .extracting(ChangeRecord::transaction)
                .containsExactly(both);
    }
}
