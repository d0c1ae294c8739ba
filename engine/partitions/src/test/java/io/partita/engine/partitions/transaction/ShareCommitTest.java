package io.partita.engine.partitions.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.FeatureLevel;
import io.partita.engine.partitions.metadata.TokenHomes;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replicaset.ViewStep;
import io.partita.engine.partitions.replicaset.WritePauses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A transaction over replica sets 1 and 2, of which 1 is the home of its token. Its coordinator stops before one of its commands: prepare (0, 1),
 * finish (2, 3). The clock of set 2 is an hour ahead.
 */
final class ShareCommitTest {

    private static final int FIRST_FINISH = 2;
    private static final long EARLY = TimeUnit.SECONDS.toMicros(ThreeSets.NOW.getEpochSecond());
    private static final long LATE = EARLY + TimeUnit.HOURS.toMicros(1);
    private static final Duration PATIENCE = Duration.ofSeconds(6);
    private static final ClusterState STATE = ClusterState.EMPTY
            .withFeatureLevel(FeatureLevel.CURRENT)
            .withTokenHomes(TokenHomes.INITIAL.movedTo(List.of(1)).settled());

    private final ThreeSets cluster = new ThreeSets();
    private final List<String> keys = List.of(cluster.keyIn(1), cluster.keyIn(2));
    private final ItemStore router = cluster.router(cluster.sets::get, ThreeSets.NOW, STATE);
    private TransactWriteRequest request =
            new TransactWriteRequest(keys.stream().map(ThreeSets::increment).toList(), new RequestToken("token"));

    ShareCommitTest() {
        cluster.clocks[1] = EARLY;
        cluster.clocks[2] = LATE;
    }

    private void write(int step, Runnable event) {
        cluster.router(cluster.interrupted(step, event), ThreeSets.NOW, STATE).commit(request);
    }

    private void dieBefore(int step) {
        assertThatThrownBy(() -> write(step, () -> {
                    throw new IllegalStateException("killed");
                }))
                .hasMessage("killed");
    }

    private @Nullable Item read(String key, @Nullable Snapshot snapshot) {
        return router.get(new GetRequest("table", Samples.key(key, 0), Projection.ALL, true, snapshot))
                .item();
    }

    private void assertDone(int times, @Nullable Snapshot snapshot) {
        for (String key : keys) {
            assertThat(read(key, snapshot)).isEqualTo(times == 0 ? null : Samples.item("pk", key, "sk", 0, "n", times));
        }
    }

    private void assertNothingLeft() {
        assertThat(cluster.replicas)
                .allMatch(replica -> replica.prepared().count() == 0
                        && replica.shares().all().isEmpty());
    }

    private Snapshot open() {
        return router.openSnapshot(
                new SnapshotRequest(Map.of("table", Set.of()), Duration.ofHours(1), Duration.ofMinutes(1)));
    }

    private static ErrorCode codeOf(ThrowableAssert.ThrowingCallable call) {
        return catchThrowableOfType(StoreException.class, call).code();
    }

    static IntStream steps() {
        return IntStream.rangeClosed(0, 3);
    }

    @Test
    void aCommitIsTwoCommandsInEachOfItsLogsAndNoneInTheMetadataSet() {
        List<Long> before = cluster.replicas.stream().map(Replica::appliedIndex).toList();
        router.commit(request);
        assertThat(IntStream.range(0, 3)
                        .mapToLong(id -> cluster.replicas.get(id).appliedIndex() - before.get(id)))
                .containsExactly(0L, 2L, 2L);
        router.commit(new TransactWriteRequest(request.writes(), null));
        assertThat(cluster.replicas.get(1).shares().all())
                .as("the first share is forgotten with the second")
                .hasSize(1);
    }

    @Test
    void allWritesHaveOneTimeAboveEveryPreparationAndLaterWritesAHigherOne() {
        router.commit(request);
        long time = cluster.changes(keys.get(0)).get(0).time();
        assertThat(time)
                .isGreaterThan(LATE)
                .isEqualTo(cluster.changes(keys.get(1)).get(0).time());
        assertThat(keys).allMatch(key -> ItemEncoding.commitTime(Objects.requireNonNull(read(key, null))) == time);
        router.write(ThreeSets.increment(keys.get(0)));
        assertThat(cluster.changes(keys.get(0)).get(1).time()).isGreaterThan(time);
        assertThat(Replica.open(cluster.replicas.get(1).store(), 1).time())
                .as("after a restart")
                .isEqualTo(cluster.replicas.get(1).time());
    }

    @Test
    void aPreparedShareHoldsTheClosedTimeBack() {
        dieBefore(FIRST_FINISH);
        cluster.apply(1, new TransactionCommand.CloseTime(2 * LATE));
        assertThat(cluster.replicas.get(1).closedTime()).isEqualTo(EARLY);
        cluster.pass(PATIENCE);
        assertThat(cluster.replicas.get(1).closedTime()).isEqualTo(2 * LATE);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void recoveryFinishesWhatADeadCoordinatorLeft(int step) {
        dieBefore(step);
        assertDone(step >= FIRST_FINISH ? 1 : 0, null);
        cluster.pass(PATIENCE);
        assertNothingLeft();
        assertDone(step >= FIRST_FINISH ? 1 : 0, null);
        assertThat(router.transactWrite(request).writes()).hasSize(2);
        assertDone(1, null);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aCoordinatorThatComesBackAfterAnHourCommitsOnce(int step) {
        write(step, () -> cluster.pass(Duration.ofHours(1)));
        assertDone(1, null);
        cluster.pass(PATIENCE);
        assertNothingLeft();
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aSnapshotHasAllOfATransactionOrNothingWhateverFollows(int step) {
        List<Snapshot> snapshots = new ArrayList<>();
        write(step, () -> snapshots.add(open()));
        assertDone(step >= FIRST_FINISH ? 1 : 0, snapshots.get(0));
        assertThat(router.count("table", null, snapshots.get(0))).hasValue(step >= FIRST_FINISH ? 2 : 0);
    }

    /** The transaction commits before one of the steps: open in set 1 (0) and in set 2 (1), settle in set 1 (2) and in set 2 (3). */
    @ParameterizedTest
    @MethodSource("steps")
    void aTransactionBetweenTheStepsOfASnapshotIsInAllOfItsViewsOrInNone(int step) {
        cluster.apply(2, new TransactionCommand.CloseTime(LATE));
        long time = 0;
        for (int next = 0; next < 4; next++) {
            if (next == step) {
                router.commit(request);
            }
            int id = 1 + next % 2;
            KeyRanges ranges = KeyRanges.of(List.of(cluster.table
                    .items()
                    .range(cluster.partition(keys.get(id - 1)).range())));
            ViewStep own = next < 2
                    ? new ViewStep.Open(
                            1, new WritePauses.Turn(0, 0, 1), ranges, ViewStep.Basis.COMMIT_TIME, PATIENCE, PATIENCE)
                    : new ViewStep.Settle(1, time, List.of(), true);
            time = Math.max(time, cluster.sets.get(id).step(own).get());
        }
        assertDone(step <= 1 ? 1 : 0, new Snapshot("1.1.2"));
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aChangeOfTheSchemaEndsWhatIsPrepared(int step) {
        dieBefore(step);
        cluster.table.sets().forEach(id -> cluster.sets.get(id).endTransactions(cluster.table.id()));
        assertThat(cluster.replicas).allMatch(replica -> replica.prepared().count() == 0);
        assertDone(step >= FIRST_FINISH ? 1 : 0, null);
    }

    @Test
    void aSnapshotEndsWithItsLeaseOrItsAge() {
        Snapshot abandoned = open();
        Snapshot renewed = open();
        for (int half = 1; half < 2 * 60 - 5; half++) {
            cluster.pass(Duration.ofSeconds(29));
            router.renew(renewed);
        }
        assertDone(0, renewed);
        assertThat(codeOf(() -> read(keys.get(0), abandoned))).isEqualTo(ErrorCode.SNAPSHOT_GONE);
        for (int half = 0; half < 7; half++) {
            cluster.pass(Duration.ofSeconds(29));
            router.renew(renewed);
        }
        assertThat(cluster.views()).isZero();
    }

    @Test
    void theSnapshotsThatWereUnusedForLongestMakeRoom() {
        Snapshot unused = open();
        Snapshot used = open();
        for (int i = 0; i < 10_000; i++) {
            cluster.nanos.incrementAndGet();
            router.renew(used);
            open();
        }
        assertDone(0, used);
        assertThat(codeOf(() -> read(keys.get(0), unused))).isEqualTo(ErrorCode.SNAPSHOT_GONE);
    }

    /** Each set has 13 pieces, which take three rounds to prepare and three to finish. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5, 6, 7, 8, 9, 11})
    void aLargeTransactionIsWholeOrAbsentWhereverItsCoordinatorDies(int step) {
        request = new TransactWriteRequest(
                keys.stream()
                        .flatMap(key -> IntStream.range(0, 1_250).mapToObj(sort -> ThreeSets.increment(key, sort)))
                        .toList(),
                new RequestToken("token"));
        dieBefore(step);
        int expected = step >= 6 ? 2_500 : 0;
        ScanRequest scan = new ScanRequest("table", null, 0, 1, ReadOptions.DEFAULT.counting());
        assertThat(router.scan(scan.withOptions(scan.options().in(Snapshot.OF_REQUEST)))
                        .count())
                .isEqualTo(expected);
        cluster.pass(PATIENCE);
        assertNothingLeft();
        assertThat(router.scan(scan).count()).isEqualTo(expected);
    }

    private TransactWriteRequest commitThatHasRead(String key) {
        QueryRequest read =
                new QueryRequest("table", null, KeyCondition.of(Samples.value(key)), true, ReadOptions.DEFAULT);
        return new TransactWriteRequest(
                List.of(ThreeSets.increment(keys.get(0))), null, new RangeReads(open(), List.of(read), List.of()));
    }

    @Test
    void writersOfAGuardedRangeWaitUntilTheCommitHasEnded() {
        request = commitThatHasRead(keys.get(1));
        WriteRequest phantom = ThreeSets.increment(keys.get(1), 7);
        dieBefore(2);
        assertThat(codeOf(() -> router.write(phantom))).isEqualTo(ErrorCode.TRANSACTION_CONFLICT);
        cluster.pass(PATIENCE);
        assertNothingLeft();
        router.write(phantom);
        assertThat(codeOf(() -> router.commit(request))).isEqualTo(ErrorCode.TRANSACTION_CONFLICT);
        assertThat(read(keys.get(0), null)).isNull();
    }

    @Test
    void aBatchReturnsAGuardedWriteAsUnprocessedIfItHasDoneAnother() {
        request = commitThatHasRead(keys.get(1));
        WriteRequest guarded = new WriteRequest.Delete("table", Samples.key(keys.get(1), 0), WriteOptions.DEFAULT);
        WriteRequest free = new WriteRequest.Delete("table", Samples.key("free", 0), WriteOptions.DEFAULT);
        router.write(ThreeSets.increment("free"));
        dieBefore(2);

        assertThat(codeOf(() -> router.batchWrite(new BatchWriteRequest(List.of(guarded)))))
                .isEqualTo(ErrorCode.TRANSACTION_CONFLICT);
        assertThat(router.batchWrite(new BatchWriteRequest(List.of(guarded, free)))
                        .unprocessed())
                .containsExactly(guarded);
        assertThat(read("free", null)).isNull();
    }

    @Test
    void aTokenIsKnownAfterItsHomeHasChangedAndACoordinatorThatMissedTheChangeIsRefused() {
        router.commit(request);
        ClusterState moved = STATE.withTokenHomes(STATE.tokenHomes().movedTo(List.of(2)));
        ItemStore later = cluster.router(cluster.sets::get, ThreeSets.NOW, moved);
        later.commit(request);
        assertDone(1, null);
        assertThat(codeOf(() ->
                        later.commit(new TransactWriteRequest(request.writes().subList(0, 1), request.token()))))
                .isEqualTo(ErrorCode.TOKEN_MISMATCH);
        assertThat(codeOf(() -> router.commit(new TransactWriteRequest(request.writes(), new RequestToken("other")))))
                .isEqualTo(ErrorCode.UNAVAILABLE);
        assertDone(1, null);
    }

    @Test
    void theFirstHomeRefusesACoordinatorThatHasMissedTheMoveOfTokens() {
        cluster.apply(0, new TransactionCommand.InEpoch(1, new TransactionCommand.ReportRemains()));
        ItemStore stale = cluster.router(cluster.sets::get, ThreeSets.NOW, STATE.withTokenHomes(TokenHomes.INITIAL));

        assertThatThrownBy(() -> stale.commit(request)).isInstanceOf(StoreException.class);
        assertDone(0, null);
        router.commit(request);
        assertDone(1, null);
    }
}
