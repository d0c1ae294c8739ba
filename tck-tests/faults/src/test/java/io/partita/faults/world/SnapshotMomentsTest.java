package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.faults.consensus.SimulatedSet;
import io.partita.faults.defect.Defect;
import io.partita.faults.defect.UnawaitedMark;
import io.partita.faults.schedule.Scheduler;
import io.partita.faults.world.CounterWorld.Costs;
import io.partita.tck.fixtures.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Snapshots beside writers that never rest: what they show, and what they cost beside their rivals. */
@Tag("extended")
final class SnapshotMomentsTest {
    private static final int MOST_SEEDS = 200;

    @Test
    void everySnapshotShowsOneMoment() {
        LongStream seeds = Seeds.orElse(LongStream.rangeClosed(1, Long.getLong("moment.seeds", 4)));
        seeds.forEach(seed -> {
            Costs costs = disturbed(seed, ReadDesign.SLOW_MARKS, Defect.NONE);
            assertThat(costs.wrongReads()).as("seed " + seed).isEmpty();
            assertThat(costs.reads()).as("seed " + seed).isGreaterThan(10);
        });
    }

    @Test
    void anUncheckedMarkIsFound() {
        isFound(ReadDesign.UNCHECKED_MARKS, Defect.NONE, 5);
    }

    @Test
    void aReadThatPassesAMarkIsFound() {
        isFound(ReadDesign.MARKS, new UnawaitedMark(), 1);
    }

    @Test
    void commitTimesAloneGiveNoMoment() {
        isFound(ReadDesign.COMMIT_TIME, Defect.NONE, 6);
    }

    /** @param firstSeed one that has found a wrong read; any other only takes longer */
    private static void isFound(ReadDesign design, Defect defect, long firstSeed) {
        OptionalLong seed = LongStream.range(firstSeed, firstSeed + MOST_SEEDS)
                .filter(each -> !disturbed(each, design, defect).wrongReads().isEmpty())
                .findFirst();
        assertThat(seed).isPresent();
        System.out.println(design + ": a wrong read with seed " + seed.getAsLong());
    }

    /** Replica sets differ in their disks, a replica lags, and leaders change. With five nodes, tokens lie in sets without items. */
    private static Costs disturbed(long seed, ReadDesign design, Defect defect) {
        AtomicReference<Costs> costs = new AtomicReference<>();
        Scheduler.run(seed, scheduler -> {
            Random random = scheduler.random();
            CounterWorld world = new CounterWorld(scheduler, defect, seed % 3 == 0 ? 5 : 3);
            for (SimulatedSet set : world.cluster().sets()) {
                set.syncIn(Duration.ofNanos(200_000L << (2 * random.nextInt(4))));
                set.lag(set.voters().get(random.nextInt(3)), Duration.ofMillis(random.nextInt(3)));
                set.disturb(seed % 4 == 0 ? 100 : 0, 0);
            }
            List.of(design, design, ReadDesign.MARKS, ReadDesign.OPTIMISTIC, ReadDesign.OPTIMISTIC)
                    .forEach(world::readCounters);
            costs.set(world.run(random.nextInt(3)));
        });
        return costs.get();
    }

    /** Prints the table of the architecture. */
    @Test
    void theProductPausesNoWriteWhereItsRivalsDo() {
        Costs alone = trial(0, world -> {});
        BiFunction<String, Consumer<CounterWorld>, Costs> measured = (name, reader) -> {
            Costs costs = trial(0, reader.andThen(reader));
            System.out.printf(
                    "%s: %d reads, each %.1f messages and %.1f log entries; %d paused writes; %.1f ms a write%n",
                    name,
                    costs.reads(),
                    (double) (costs.messages() - alone.messages()) / costs.reads(),
                    (double) (costs.entries() - alone.entries()) / costs.reads(),
                    costs.pausedWrites(),
                    costs.millisOfWrite());
            return costs;
        };
        System.out.println(
                "Single writes: " + alone + "\nCommits of two items: " + trial(CounterWorld.WRITERS, world -> {}));
        Costs ofKeys = measured.apply(
                "PAUSES_OF_KEYS by key", world -> world.readRestingRows(ReadDesign.PAUSES_OF_KEYS, true));
        assertThat(ofKeys.pausedWrites()).isZero();
        for (ReadDesign design :
                List.of(ReadDesign.PAUSES, ReadDesign.COMMIT_TIME, ReadDesign.MARKS, ReadDesign.OPTIMISTIC)) {
            Costs costs = measured.apply(design + " in the index", world -> world.readRestingRows(design, false));
            assertThat(costs.pausedWrites() > 0).as("%s: %s", design, costs).isEqualTo(design == ReadDesign.PAUSES);
            if (design == ReadDesign.OPTIMISTIC) {
                assertThat((double) (costs.messages() - alone.messages()) / costs.reads())
                        .as("one message for each other node")
                        .isLessThan(2.5);
            }
        }
    }

    private static Costs trial(int inTransactions, Consumer<CounterWorld> readers) {
        AtomicReference<Costs> costs = new AtomicReference<>();
        Scheduler.run(1, scheduler -> {
            CounterWorld world = new CounterWorld(scheduler, Defect.NONE, Integer.getInteger("moment.nodes", 3));
            world.cluster()
                    .sets()
                    .forEach(set -> set.syncIn(Duration.ofNanos(1_000 * Long.getLong("moment.syncMicros", 2_000))));
            readers.accept(world);
            costs.set(world.run(inTransactions));
        });
        return costs.get();
    }
}
