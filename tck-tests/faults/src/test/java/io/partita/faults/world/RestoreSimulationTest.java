package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.faults.defect.Defect;
import io.partita.tck.fixtures.Seeds;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds in which tables are restored. Each checks eight restores at random times. */
@Tag("ci")
final class RestoreSimulationTest {
    @Test
    void everyRestoreHasExactlyTheWritesUpToItsTime() {
        long seeds = SimulationTest.SEEDS / 10;
        Map<String, Integer> events = new TreeMap<>();
        Seeds.orElse(LongStream.rangeClosed(1, seeds))
                .parallel()
                .mapToObj(seed ->
                        World.live(seed, Defect.NONE, Focus.BACKUPS).trace().events())
                .forEachOrdered(ofWorld -> ofWorld.forEach((event, count) -> events.merge(event, count, Integer::sum)));

        System.out.println("Simulated " + seeds + " clusters with backups: " + events);
        assertThat(events).containsKeys("checked restore", "change of the map", "election");
    }
}
