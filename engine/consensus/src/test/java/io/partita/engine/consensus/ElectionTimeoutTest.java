package io.partita.engine.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ElectionTimeoutTest {
    private long now;
    private final ElectionTimeout timeout = new ElectionTimeout(ConsensusOptions.DEFAULT, () -> now);

    private void tend(int rounds, long secondsApart) {
        for (int i = 0; i < rounds; i++) {
            now += TimeUnit.SECONDS.toNanos(secondsApart);
            timeout.tend();
        }
    }

    @Test
    void growsWithEachLossUpToALimit() {
        List<Integer> seen = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            timeout.leaderWasTooSlow();
            timeout.leaderWasTooSlow();
            seen.add(timeout.millis());
            tend(20, 1);
        }
        assertThat(seen).containsExactly(2_000, 4_000, 8_000, 16_000, 16_000);
    }

    @Test
    void returnsOnlyWhenTheProcessIsPunctualAgain() {
        timeout.leaderWasTooSlow();
        tend(100, 2);
        assertThat(timeout.millis()).isEqualTo(2_000);
        tend(200, 1);
        assertThat(timeout.millis()).isEqualTo(1_000);
    }

    @Test
    void aLeaderThatWasKilledAndRunsAgainDoesNotCount() {
        for (int kill = 0; kill < 3; kill++) {
            timeout.peerHasLeft();
            tend(4, 1);
            timeout.leaderWasTooSlow();
        }
        assertThat(timeout.millis()).isEqualTo(1_000);
        tend(2, 1);
        timeout.leaderWasTooSlow();
        assertThat(timeout.millis()).isEqualTo(2_000);
    }

    @Test
    void staysWhereLeasesRestOnIt() {
        ElectionTimeout fixed =
                new ElectionTimeout(ConsensusOptions.DEFAULT.withLeaseReads(LeaseReads.DEFAULT), () -> now);
        fixed.leaderWasTooSlow();
        assertThat(fixed.millis()).isEqualTo(1_000);
    }
}
