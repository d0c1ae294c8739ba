package io.partita.engine.partitions.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.Pending;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.TransactionCommand.PrepareShare;
import io.partita.engine.partitions.command.TransactionCommand.SharePlan;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.FeatureLevel;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ViewStep;
import io.partita.engine.partitions.replicaset.WritePauses;
import io.partita.engine.partitions.routing.FixedTables;
import io.partita.engine.partitions.routing.RoutedStore;
import io.partita.engine.partitions.routing.snapshot.Cut;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.open.OrderedStores;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two writes happen one after the other while a snapshot is opened. Whichever clock is ahead, the snapshot never has only the second. */
final class SnapshotOrderTest {

    private static final long EARLY = TimeUnit.SECONDS.toMicros(ThreeSets.NOW.getEpochSecond());
    private static final Duration HOUR = Duration.ofHours(1);
    private static final ClusterState STATE = ClusterState.EMPTY.withFeatureLevel(FeatureLevel.CURRENT);

    /** At least as many as one attempt has. */
    private static final int GAPS = 13;

    /** Until shortly before the attempt that also marks the metadata set places its marks. */
    private static final int GAPS_BEFORE_MARKS = 10;

    /** A transaction commits when the metadata set has prepared too. Unless it is late, it has locked its item before the read. */
    enum Write {
        SINGLE,
        FINISHED_TRANSACTION,
        UNFINISHED_TRANSACTION,
        LATE_TRANSACTION
    }

    enum Read {
        /** With pauses, as below feature level 4. So is a backup here. */
        SNAPSHOT,
        BACKUP,
        MARKED_SNAPSHOT,
        SCAN,
        BATCH,
        QUERY
    }

    /** A cluster in which something happens after each answer that a reader gets from a replica set, and after it has frozen a store. */
    private static final class Scene {

        private final ThreeSets cluster =
                new ThreeSets(() -> interrupted(OrderedStore.class, OrderedStores.inMemory()));
        private final RoutedStore router;
        private IntConsumer inGap = gap -> {};
        private int gaps;
        private boolean isInGap;

        Scene(int ahead) {
            this(ahead, false);
        }

        /** @param pauses whether writes overtake every attempt that does not pause them */
        Scene(int ahead, boolean pauses) {
            router = (RoutedStore) FixedTables.store(
                    cluster.replicas.get(0)::catalog,
                    id -> pauses ? onlyWithPauses(cluster.sets.get(id)) : cluster.sets.get(id),
                    false,
                    new Coordinator(cluster.sets::get, () -> ThreeSets.NOW, () -> 1, () -> STATE));
            for (int id = 0; id < 3; id++) {
                cluster.clocks[id] = id == ahead ? EARLY + TimeUnit.HOURS.toMicros(1) : EARLY;
                cluster.apply(id, new TransactionCommand.CloseTime(1));
            }
        }

        private static ReplicaSet onlyWithPauses(ReplicaSet set) {
            return (ReplicaSet) Proxy.newProxyInstance(
                    ReplicaSet.class.getClassLoader(),
                    new Class<?>[] {ReplicaSet.class},
                    (proxy, method, arguments) -> {
                        if (arguments != null && arguments[0] instanceof ViewStep.Open open && open.turn() == null) {
                            return Pending.failed(new StoreException(ErrorCode.TRANSACTION_CONFLICT, "overtaken"));
                        }
                        try {
                            return method.invoke(set, arguments);
                        } catch (InvocationTargetException failed) {
                            throw failed.getCause();
                        }
                    });
        }

        void interrupt(IntConsumer events) {
            inGap = events;
            cluster.sets.replaceAll(set -> interrupted(ReplicaSet.class, set));
        }

        private <T> T interrupted(Class<T> type, T part) {
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                        try {
                            return withGaps(method.invoke(part, arguments));
                        } catch (InvocationTargetException failed) {
                            throw failed.getCause();
                        }
                    }));
        }

        private Object withGaps(Object answer) {
            if (answer instanceof List<?> answers) {
                return answers.stream().map(this::withGaps).toList();
            } else if (answer instanceof OrderedStore.State) {
                return afterGap(answer);
            }
            return answer instanceof Pending<?> pending ? pending.map(this::afterGap) : answer;
        }

        private <T> T afterGap(T answer) {
            if (!isInGap) {
                isInGap = true;
                inGap.accept(gaps++);
                isInGap = false;
            }
            return answer;
        }

        Item item(int replicaSetId, int sort) {
            return Samples.item("pk", cluster.keyIn(replicaSetId), "sk", sort);
        }

        PrimaryKey key(int replicaSetId, int sort) {
            return Samples.key(cluster.keyIn(replicaSetId), sort);
        }

        /** Returns what commits the write. */
        Runnable begin(Write write, int replicaSetId, int sort) {
            Item item = item(replicaSetId, sort);
            PrimaryKey key = key(replicaSetId, sort);
            ItemCommand put = new ItemCommand.PutItem(cluster.table.items().keyOf(key), item, null, false);
            if (write == Write.SINGLE) {
                return () -> cluster.apply(replicaSetId, put);
            } else if (write == Write.LATE_TRANSACTION) {
                return () ->
                        begin(Write.UNFINISHED_TRANSACTION, replicaSetId, sort).run();
            }
            TransactionId id = new TransactionId(1, sort);
            SharePlan plan = new SharePlan(List.of(0, replicaSetId), 1, 5);
            cluster.apply(replicaSetId, new PrepareShare(id, plan, List.of(put), KeyRanges.NONE, null));
            return () -> {
                cluster.apply(
                        0,
                        new PrepareShare(
                                id,
                                plan,
                                List.of(),
                                KeyRanges.NONE,
                                new RepeatableRequest("token " + sort, new byte[32], 1)));
                if (write == Write.FINISHED_TRANSACTION) {
                    new Participants(cluster.sets::get, other -> false)
                            .end(
                                    replicaSetId,
                                    Objects.requireNonNull(cluster.replicas
                                            .get(replicaSetId)
                                            .shares()
                                            .get(id)));
                }
                assertThat(router.get(new GetRequest("table", key, Projection.ALL, true, null))
                                .item())
                        .isEqualTo(item);
            };
        }

        Snapshot open() {
            return router.openSnapshot(new SnapshotRequest(Map.of("table", Set.of()), HOUR, HOUR));
        }

        List<Item> read(Read read, List<PrimaryKey> keys) {
            Snapshot snapshot = switch (read) {
                case SNAPSHOT, MARKED_SNAPSHOT -> open();
                case BACKUP ->
                    router.cutAtOneMoment(List.of(cluster.table.id()), EARLY, HOUR)
                            .snapshot();
                default -> Snapshot.OF_REQUEST;
            };
            ReadOptions options = ReadOptions.DEFAULT.withConsistent(true).in(snapshot);
            return switch (read) {
                case SNAPSHOT, BACKUP, MARKED_SNAPSHOT, SCAN ->
                    router.scan(new ScanRequest("table", null, 0, 1, options)).items();
                case BATCH ->
                    router.batchGet(new BatchGetRequest("table", keys, Projection.ALL, true, snapshot))
                            .items();
                case QUERY ->
                    router.query(new QueryRequest(
                                    "table", null, KeyCondition.of(Samples.value(cluster.keyIn(1))), true, options))
                            .items();
            };
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SNAPSHOT, 1, 2",
        "SNAPSHOT, 2, 1",
        "BACKUP, 1, 2",
        "MARKED_SNAPSHOT, 1, 2",
        "SCAN, 1, 2",
        "SCAN, 1, 1",
        "BATCH, 1, 2",
        "BATCH, 1, 1",
        "QUERY, 1, 1"
    })
    void aReadThatHasTheSecondWriteHasTheFirst(Read read, int firstSet, int secondSet) {
        boolean pauses = read == Read.SNAPSHOT || read == Read.BACKUP;
        boolean marks = read == Read.MARKED_SNAPSHOT;
        Set<Integer> sizes = new TreeSet<>();
        for (Schedule schedule : schedules()) {
            Scene scene = new Scene(schedule.ahead(), pauses);
            scene.gaps = marks ? -GAPS_BEFORE_MARKS : 0;
            // Without any lock, a read of one set needs no view.
            Runnable unusedCommit = scene.begin(Write.UNFINISHED_TRANSACTION, 1, 3);
            Runnable first = scene.begin(schedule.first(), firstSet, 1);
            Runnable second = scene.begin(schedule.second(), secondSet, 2);
            scene.interrupt(gap -> {
                if (gap == schedule.firstGap()) {
                    first.run();
                }
                if (gap == schedule.secondGap()) {
                    second.run();
                }
            });
            List<Item> written = List.of(scene.item(firstSet, 1), scene.item(secondSet, 2));
            List<Item> seen = scene.read(read, List.of(scene.key(firstSet, 1), scene.key(secondSet, 2)));
            assertThat(seen).as("%s", schedule).hasSameElementsAs(written.subList(0, seen.size()));
            assertThat(scene.cluster.pauses).isEmpty();
            assertThat(scene.cluster.views()).isEqualTo(marks ? 3 : pauses ? 2 : 0);
            sizes.add(seen.size());
        }
        assertThat(sizes).containsExactly(0, 1, 2);
    }

    /** @param ahead the replica set with the clock that is an hour ahead */
    private record Schedule(int ahead, Write first, int firstGap, Write second, int secondGap) {}

    private static List<Schedule> schedules() {
        List<Schedule> all = new ArrayList<>();
        for (Write first : Write.values()) {
            for (Write second : Write.values()) {
                for (int early = 0; early < GAPS; early++) {
                    for (int late = early; late < GAPS; late++) {
                        for (int ahead = 0; ahead < 3; ahead++) {
                            all.add(new Schedule(ahead, first, early, second, late));
                        }
                    }
                }
            }
        }
        Collections.shuffle(all, new Random(Seeds.one()));
        return all.subList(0, all.size() / Level.pick(12, 1));
    }

    @Test
    void aSnapshotThatWritesAlwaysOvertakeFailsAndLeavesNothing() {
        Scene scene = new Scene(1);
        scene.interrupt(gap -> scene.begin(Write.SINGLE, 1, gap).run());
        StoreException failure = catchThrowableOfType(StoreException.class, scene::open);
        assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(failure).hasMessageContaining("Writes overtake it");
        assertThat(scene.cluster.views()).isZero();
        assertThat(scene.cluster.pauses).isEmpty();
    }

    @Test
    void aSetThatFailsLeavesNoPauseInTheOthers() {
        Scene scene = new Scene(1, true);
        scene.interrupt(gap -> {
            throw new StoreException(ErrorCode.UNAVAILABLE, "away");
        });
        assertThat(catchThrowableOfType(StoreException.class, scene::open)).hasMessageContaining("away");
        assertThat(scene.cluster.pauses).isEmpty();
    }

    @Test
    void aCancelledReadMakesNoFurtherAttempt() {
        Scene scene = new Scene(1);
        scene.interrupt(gap -> scene.begin(Write.SINGLE, 1, gap).run());
        CallLimit cancelled = new CallLimit() {
            @Override
            public RuntimeException reasonToStop(long waitedNanos) {
                return new CancellationException("cancelled");
            }
        };
        assertThat(catchThrowableOfType(StoreException.class, () -> cancelled.apply(scene::open)))
                .hasMessage("cancelled");
        assertThat(scene.gaps).isLessThan(GAPS);
    }

    @Test
    void writesOfOtherItemsOvertakeNothing() {
        Scene scene = new Scene(1);
        scene.begin(Write.SINGLE, 1, -1).run();
        scene.interrupt(gap -> scene.begin(Write.SINGLE, 1, gap).run());
        assertThat(scene.read(Read.BATCH, List.of(scene.key(1, -1), scene.key(2, -1))))
                .containsExactly(scene.item(1, -1));
    }

    @Test
    void aCutPausesNoWrite() {
        Scene scene = new Scene(1);
        scene.interrupt(gap -> {
            assertThat(scene.cluster.pauses).isEmpty();
            scene.begin(Write.SINGLE, 1, gap).run();
        });
        Cut cut = scene.router.cut(List.of(scene.cluster.table.id()), 0, HOUR);
        assertThat(cut.time()).isGreaterThanOrEqualTo(scene.cluster.clocks[1]);
    }

    @Test
    void aLateCopyOfTheFirstStepDoesNotReplaceTheView() {
        Scene scene = new Scene(1);
        ReplicaSet set = scene.cluster.sets.get(1);
        byte[] key = scene.cluster.table.items().keyOf(scene.key(1, 0));
        ViewStep open = new ViewStep.Open(
                1,
                new WritePauses.Turn(0, 0, 1),
                KeyRanges.of(List.of(KeyRange.ofKey(key))),
                ViewStep.Basis.COMMON_MOMENT,
                HOUR,
                HOUR);
        long time = set.step(open).get();
        scene.begin(Write.SINGLE, 1, 0).run();
        assertThat(set.step(open).get()).isEqualTo(time);
        assertThat(catchThrowableOfType(
                                StoreException.class, set.step(new ViewStep.Settle(1, time, List.of(), true))::get)
                        .code())
                .isEqualTo(ErrorCode.TRANSACTION_CONFLICT);
    }
}
