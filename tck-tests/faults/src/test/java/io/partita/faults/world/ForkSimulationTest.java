package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.faults.schedule.Scheduler;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds with drafts. Those of even seeds also restore a table to the times of commits. */
@Tag("ci")
final class ForkSimulationTest {
    @Test
    void everyDraftIsWholeOrAbsent() {
        Map<String, Integer> events = new TreeMap<>();
        List<AssertionError> failures = new ArrayList<>();
        for (long seed : Seeds.several(Integer.getInteger("fork.seeds", Level.pick(4, 60)))
                .toArray()) {
            try {
                Scheduler.run(seed, scheduler -> new ForkWorld(scheduler, seed % 2 == 0).live())
                        .events()
                        .forEach((event, count) -> events.merge(event, count, Integer::sum));
            } catch (RuntimeException | AssertionError failure) {
                failures.add(new AssertionError("With -Dpartita.seed=" + seed + ": " + failure.getMessage(), failure));
            }
        }
        System.out.println("Simulated clusters with drafts: " + events);
        assertThat(failures).isEmpty();
        if (!Seeds.isReplay()) {
            assertThat(events)
                    .containsKeys(
                            "published draft",
                            "merged fork",
                            "dead client",
                            "small commit",
                            "checked read",
                            "checked restore",
                            "change of the map",
                            "kill");
        }
    }
}
