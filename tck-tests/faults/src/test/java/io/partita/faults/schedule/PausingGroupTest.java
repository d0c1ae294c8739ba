package io.partita.faults.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.cluster.pause.PausingGroup;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.replicaset.WritePauses.Pause;
import io.partita.engine.partitions.replicaset.WritePauses.Turn;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pauses of a leader's writes, in virtual time. A virtual timer takes up to twice its delay. */
final class PausingGroupTest {

    private static final Duration LOG_WRITE = Duration.ofMillis(1);
    private static final Duration MOMENT = Duration.ofMillis(10);
    private static final Duration FIRST_LIMIT = Duration.ofMillis(250);
    private static final byte[] KEY = {1};
    private static final KeyRanges RANGES = KeyRanges.of(List.of(KeyRange.ofKey(KEY)));
    private static final ItemCommand WRITE = new ItemCommand.DeleteItem(KEY, null, false);
    private static final TransactionId ID = new TransactionId(1, 1);

    /** A log that applies each command after a while, with the pauses before it. */
    private static final class SlowLog implements ReplicationGroup {

        private final Scheduler scheduler;
        private final PausingGroup writes;
        private final List<Command> applied = new ArrayList<>();
        private final Queue<Runnable> underWay = new ArrayDeque<>();
        private boolean leads = true;

        SlowLog(Scheduler scheduler) {
            this.scheduler = scheduler;
            this.writes = new PausingGroup(
                    this, new VirtualExecutor(scheduler, new Group("timer"), "timer"), scheduler, scheduler::nanoTime);
        }

        @Override
        public List<Pending<Result>> propose(List<Command> commands) {
            return commands.stream().map(this::begin).toList();
        }

        @Override
        public Pending<Result> begin(Command command) {
            if (!leads) {
                throw new StoreException(ErrorCode.UNAVAILABLE, "not leading");
            }
            CompletableFuture<Result> result = new CompletableFuture<>();
            underWay.add(() -> {
                applied.add(command);
                result.complete(Result.Done.DONE);
            });
            scheduler.after(LOG_WRITE, "a log write", () -> underWay.remove().run());
            return Pending.from(result);
        }

        @Override
        public void readBarrier() {}

        @Override
        public void close() {
            leads = false;
        }

        List<Command> appliedSoon() {
            scheduler.pause(MOMENT);
            return applied;
        }

        Duration timeOfAWrite() {
            long start = scheduler.nanoTime();
            scheduler.await(writes.begin(WRITE));
            return Duration.ofNanos(scheduler.nanoTime() - start);
        }
    }

    private static void with(Consumer<SlowLog> test) {
        Scheduler.run(1, scheduler -> test.accept(new SlowLog(scheduler)));
    }

    @Test
    void writesOfItsRangesWaitInTheirOrderAndOtherCommandsPass() {
        List<Command> held = List.of(
                WRITE,
                new TransactionCommand.WriteTogether(ID, List.of(WRITE), null),
                new UpkeepCommand.ExpireItems(List.of(KEY), 0));
        List<Command> passing = List.of(
                new ItemCommand.DeleteItem(new byte[] {2}, null, false),
                new TransactionCommand.AskShare(ID, 0, false),
                new TransactionCommand.FinishShare(ID, 1, 1, List.of(), List.of()));
        with(log -> {
            Pause pause = log.writes.pause(RANGES, new Turn(0, 1, 1));
            held.forEach(log.writes::begin);
            log.writes.propose(passing);
            assertThat(log.appliedSoon()).isEqualTo(passing);
            log.applied.clear();
            pause.close();
            assertThat(log.appliedSoon()).isEqualTo(held);
        });
    }

    @ParameterizedTest
    @CsvSource({"0, 250", "1, 500", "2, 1000", "2147483647, 1000"})
    void thePauseOfADeadRouterEndsAtItsLimit(int overtaken, int millis) {
        with(log -> {
            log.writes.pause(RANGES, new Turn(overtaken, 1, 1)).await();
            assertThat(log.timeOfAWrite()).isBetween(LOG_WRITE.plusMillis(millis), LOG_WRITE.plusMillis(2L * millis));
        });
    }

    @Test
    void anOverdueWriteGoesBeforeEveryNewPause() {
        with(log -> {
            log.writes.pause(RANGES, new Turn(3, 0, 1)).await();
            IntStream.range(1, 50)
                    .forEach(i -> log.scheduler.after(
                            Duration.ofMillis(99L * i), "a pause", () -> log.writes.pause(RANGES, new Turn(3, -i, 1))));
            assertThat(log.timeOfAWrite()).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(3));
        });
    }

    @Test
    void aHeldWriteIsRefusedIfTheLeaderHasSteppedDown() {
        with(log -> {
            log.writes.pause(RANGES, new Turn(0, 1, 1)).await();
            Pending<Result> write = log.writes.begin(WRITE);
            log.leads = false;
            assertThatThrownBy(write::get).isInstanceOf(StoreException.class).hasMessage("not leading");
        });
    }

    @Test
    void closingLetsHeldWritesAndWaitingViewsGo() {
        with(log -> {
            log.writes.pause(RANGES, new Turn(0, 1, 1)).await();
            log.writes.begin(WRITE);
            Pause queued = log.writes.pause(RANGES, new Turn(0, 2, 1));
            log.writes.close();
            queued.await();
            log.writes.pause(RANGES, new Turn(0, 3, 1)).await();
            assertThat(log.appliedSoon()).containsExactly(WRITE);
        });
    }

    /** A deadlock would last until the limit of a pause. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void snapshotsAndWritersOfThreeSetsTakeTurns(long seed) {
        Scheduler.run(seed, scheduler -> {
            List<SlowLog> logs = List.of(new SlowLog(scheduler), new SlowLog(scheduler), new SlowLog(scheduler));
            List<CompletableFuture<?>> clients = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                SlowLog log = logs.get(i % logs.size());
                clients.add(
                        repeat(scheduler, () -> assertThat(log.timeOfAWrite()).isLessThan(FIRST_LIMIT.dividedBy(4))));
                clients.add(repeat(scheduler, () -> snapshot(scheduler, logs)));
            }
            clients.forEach(scheduler::until);
        });
    }

    private static CompletableFuture<?> repeat(Scheduler scheduler, Runnable request) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        scheduler.start(new Group("client"), "client", () -> {
            IntStream.range(0, 50).forEach(i -> request.run());
            done.complete(true);
        });
        return done;
    }

    private static void snapshot(Scheduler scheduler, List<SlowLog> logs) {
        long date = scheduler.random().nextLong();
        List<SlowLog> reached = new ArrayList<>(logs);
        Collections.shuffle(reached, scheduler.random());
        List<Pause> pauses = new ArrayList<>();
        for (SlowLog log : reached) {
            scheduler.pause(scheduler.about(LOG_WRITE.dividedBy(4)));
            pauses.add(log.writes.pause(RANGES, new Turn(0, date, 1)));
        }
        pauses.forEach(Pause::await);
        List<Integer> frozen = logs.stream().map(log -> log.applied.size()).toList();
        scheduler.pause(scheduler.about(LOG_WRITE));
        assertThat(logs).map(log -> log.applied.size()).isEqualTo(frozen);
        pauses.forEach(Pause::close);
    }
}
