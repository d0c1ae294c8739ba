package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.faults.defect.Defect;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds in which nothing is wrong but what must be expected. */
public final class SimulationTest {
    /** Only one world in twenty deletes a replica by chance, so these further worlds remove a node on purpose. */
    private static final int REMOVALS = 4;

    /** Faults can keep the only world with locks among a few seeds from committing anything under them. */
    private static final int FURTHER_WITH_LOCKS = 2;

    public static final long SEEDS = Long.getLong("simulation.seeds", Level.pick(4, 80, 500));

    @Test
    @Tag("scaled")
    void everySeedIsAsItMustBe() {
        if (Seeds.isReplay()) {
            World.Summary summary = World.live(Seeds.one(), Defect.NONE);
            assertThat(summary.answered()).isPositive();
            return;
        }
        long first = Seeds.one();
        long seeds = SEEDS;
        long answered = 0;
        long unknown = 0;
        Map<String, Integer> events = new TreeMap<>();
        // A world uses one processor, and shares nothing with the others.
        List<World.Summary> worlds = LongStream.range(0, seeds + REMOVALS + FURTHER_WITH_LOCKS)
                .parallel()
                .mapToObj(i -> i < seeds
                        ? World.live(first + i, Defect.NONE)
                        : World.live(i - seeds + 1, Defect.NONE, i < seeds + REMOVALS ? Focus.REMOVAL : Focus.LOCKS))
                .toList();
        for (World.Summary summary : worlds) {
            summary.trace().events().forEach((event, count) -> events.merge(event, count, Integer::sum));
            answered += summary.answered();
            unknown += summary.unknown();
        }
        System.out.println("Simulated " + worlds.size() + " clusters: " + answered + " operations answered, " + unknown
                + " of unknown outcome, " + events);
        assertThat(answered).isGreaterThan(seeds * 20);
        assertThat(unknown).isPositive();
        assertThat(events.keySet())
                .as("what a simulation is for")
                .contains(
                        "change of members",
                        "commit under locks",
                        "confirmed lock",
                        "deleted replica",
                        "election",
                        "handover",
                        "optimistic read",
                        "orderly stop",
                        "replaced node",
                        "filled index",
                        "jump of a clock",
                        "kill",
                        "loss of leadership",
                        "loss of what was not committed",
                        "snapshot",
                        "stop of a coordinator");
    }

    @Test
    @Tag("ci")
    void aSeedIsTheSameWorldEveryTime() {
        for (long seed = 1; seed <= Level.pick(1, 5); seed++) {
            World.Summary once = World.live(seed, Defect.NONE);
            World.Summary again = World.live(seed, Defect.NONE);
            assertThat(again.trace().digest())
                    .as("seed " + seed)
                    .isEqualTo(once.trace().digest());
            assertThat(again.trace().steps()).isEqualTo(once.trace().steps());
        }
    }
}
