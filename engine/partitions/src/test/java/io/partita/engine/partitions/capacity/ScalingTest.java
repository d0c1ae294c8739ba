package io.partita.engine.partitions.capacity;

import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.partitions.capacity.CapacityBench.TABLE;
import static io.partita.engine.partitions.capacity.CapacityBench.units;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.CapacitySettings;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.capacity.ScalingActivity;
import io.partita.engine.api.capacity.ScalingPolicy;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Auto scaling and the quotas on changes, in virtual time. */
final class ScalingTest {
    private static final Dimension READS = new Dimension(Dimension.TABLE, Direction.READ);
    private static final int UNITS_OF_A_READ = 10;

    private final CapacityBench bench = new CapacityBench(2, CapacityOptions.THROTTLING);
    private final ItemStore store = bench.store();
    private double owed;

    @BeforeEach
    void create() {
        bench.create(units(10, 100));
        store.write(new WriteRequest.Put(
                TABLE, item("pk", "a", "v", Samples.text(UNITS_OF_A_READ * 4096 - 100)), WriteOptions.DEFAULT));
    }

    @AfterEach
    void close() {
        bench.close();
    }

    private void scale(long min, long max, long scaleInSeconds, long scaleOutSeconds) {
        scale(new ScalingTarget(
                min,
                max,
                new ScalingPolicy("p", 70, scaleInSeconds, scaleOutSeconds, true, Instant.EPOCH),
                Instant.EPOCH));
    }

    private void scale(ScalingTarget target) {
        store.updateTable(new TableUpdate.Scale(TABLE, READS, target));
    }

    /** Reads at the node that does not lead at first. */
    private void read(int minutes, double unitsPerSecond) {
        bench.run(Duration.ofMinutes(minutes), Duration.ofSeconds(1), () -> {
            for (owed += unitsPerSecond; owed >= UNITS_OF_A_READ; owed -= UNITS_OF_A_READ) {
                bench.read(1, "a");
            }
        });
    }

    private long readUnits() {
        return Objects.requireNonNull(bench.settings().throughput()).readUnits();
    }

    private List<ScalingActivity> activities() {
        return bench.settings().capacity().activities();
    }

    @Test
    @Tag("ci")
    void aDayOfTrafficScalesUpAndDownOnce() {
        scale(5, 500, 0, 0);
        Random noise = new Random(1);
        for (int minute = 0; minute < 24 * 60; minute++) {
            double rate = 8 + 100 * Math.pow(Math.sin(Math.PI * minute / (24 * 60)), 2);
            read(1, rate * (0.95 + 0.1 * noise.nextDouble()));
            assertThat(rate / readUnits())
                    .as("utilization in minute %d", minute)
                    .isBetween(0.3, 0.9);
            bench.leader = minute / 100 % 2;
        }
        String directions = activities().stream()
                .map(activity -> activity.to() > activity.from() ? "+" : "-")
                .collect(Collectors.joining());
        assertThat(directions).matches("[+]{10,80}-{4,27}");
        assertThat(activities().stream().mapToLong(ScalingActivity::to).max().orElseThrow())
                .isBetween(150L, 170L);
        assertThat(bench.nodes
                        .get(1)
                        .capacity()
                        .totals()
                        .throttled()
                        .get(Direction.READ)
                        .values())
                .containsOnly(0L);
    }

    @Test
    void aNewLeaderGoesOnWithTheAlarmAndTheCoolDownOfTheOld() {
        scale(5, 30, 0, 600);
        read(1, 10);
        bench.leader = 1;
        assertThat(readUnits()).isEqualTo(10);
        read(1, 10);
        assertThat(readUnits()).isEqualTo(15);
        bench.leader = 0;
        read(9, 15);
        assertThat(readUnits()).isEqualTo(15);
        read(2, 15);
        assertThat(readUnits()).isEqualTo(22);
        read(30, 60);
        assertThat(readUnits()).isEqualTo(30);
    }

    @Test
    void anIdleTableFallsToItsMinimumUnlessThatIsSuspended() {
        ScalingTarget target =
                new ScalingTarget(2, 30, new ScalingPolicy("p", 70, 0, 0, true, Instant.EPOCH), Instant.EPOCH);
        scale(target);
        read(14, 0);
        assertThat(readUnits()).isEqualTo(10);
        scale(target.withSuspended(Set.of(ScalingTarget.Suspension.SCALE_IN)));
        read(10, 0);
        assertThat(readUnits()).isEqualTo(10);
        scale(target);
        read(1, 0);
        assertThat(activities())
                .singleElement()
                .extracting(ScalingActivity::to, ScalingActivity::cause)
                .containsExactly(2L, "utilization was below 50 % for 15 minutes");
    }

    @Test
    void newBoundsApplyAtOnceAndImpossibleOnesAreRefused() {
        scale(20, 30, 0, 0);
        assertThat(readUnits()).isEqualTo(20);
        assertThatThrownBy(() -> scale(31, 30, 0, 0)).hasMessageContaining("cannot be less than minimum");
        assertThatThrownBy(() -> scale(0, 30, 0, 0)).hasMessageContaining("must be from 1");
        assertThatThrownBy(() -> scale(1, 40_001, 0, 0)).hasMessageContaining("Per table maximum: 40000");
        assertThat(bench.settings().capacity().targets().get(READS).created()).isEqualTo(bench.date);
    }

    @Test
    void scalingRestsOnDemandAndEndsWithItsTable() {
        scale(5, 30, 0, 0);
        bench.change(CapacityChange.NONE.withBilling(false));
        read(3, 100);
        assertThat(activities()).isEmpty();
        bench.change(units(10, 10));
        store.deleteTable(TABLE);
        bench.create(units(10, 10));
        read(3, 100);
        assertThat(bench.settings().capacity()).isEqualTo(CapacitySettings.NONE);
    }

    @Test
    void aClockThatJumpsNeitherScalesNorStopsScaling() {
        scale(5, 100, 600, 600);
        read(2, 10);
        for (Duration jump : List.of(Duration.ofDays(400), Duration.ofDays(-800))) {
            bench.date = bench.date.plus(jump);
            read(3, 10);
            assertThat(readUnits()).isEqualTo(15);
        }
        read(2, 14);
        assertThat(readUnits()).isEqualTo(20);
    }

    @Test
    void afterFourDecreasesThereIsOneAnHour() {
        IntStream.of(9, 8, 7, 6).forEach(read -> bench.change(units(read, read)));
        assertThatThrownBy(() -> bench.change(units(5, 7)))
                .hasMessageEndingWith(
                        "Number of decreases today: 4. Last decrease at Sunday, May 17, 2026 12:00:00 AM UTC. Next decrease can be made at Sunday, May 17, 2026 1:00:00 AM UTC");
        bench.change(units(6, 7));
        bench.date = bench.date.plus(Duration.ofHours(1));
        bench.change(units(5, 5));
        assertThatThrownBy(() -> bench.change(units(4, 4))).hasMessageContaining("Number of decreases today: 5");
        assertThat(bench.settings().warmOf(Dimension.TABLE)).isEqualTo(new UnitRates(10, 100));
    }

    @Test
    void aTableGoesOnDemandFourTimesADay() {
        for (int i = 0; i < 4; i++) {
            bench.change(CapacityChange.NONE.withBilling(false));
            bench.change(units(1, 1));
        }
        assertThatThrownBy(() -> bench.change(CapacityChange.NONE.withBilling(false)))
                .hasMessageContaining("limited to 4 times in 24 hours");
        bench.date = bench.date.plus(Duration.ofDays(1));
        bench.change(CapacityChange.NONE.withBilling(false));
        assertThat(bench.settings().capacity().onDemandSince()).containsExactly(bench.date);
    }

    @Test
    void allTablesTogetherHaveEightyThousandUnits() {
        TableSettings large = TableSettings.DEFAULT.withThroughput(new TableSettings.Throughput(40_000, 1), Map.of());
        store.createTable(TableDefinition.of("first", Samples.PK).withSettings(large));
        assertThatThrownBy(() -> store.createTable(
                        TableDefinition.of("second", Samples.PK).withSettings(large)))
                .hasMessageContaining("Limit: 80000");
    }
}
