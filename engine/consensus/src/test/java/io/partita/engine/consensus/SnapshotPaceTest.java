package io.partita.engine.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class SnapshotPaceTest {
    private static final long MEGABYTE = 1 << 20;

    private final AtomicLong now = new AtomicLong();
    private final SnapshotPace pace = new SnapshotPace(256 * MEGABYTE, now::get);

    private boolean isDueAMinuteLater(long applied, long storeBytes) {
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        return pace.isDueAfter(applied, () -> storeBytes);
    }

    @Test
    void theLogOfASmallStoreIsCutOnceAMinute() {
        assertThat(pace.isDueAfter(10 * MEGABYTE, () -> MEGABYTE)).isFalse();
        assertThat(isDueAMinuteLater(0, MEGABYTE)).isTrue();
        pace.snapshotBegins();
        assertThat(pace.isDueAfter(10 * MEGABYTE, () -> MEGABYTE)).isFalse();
    }

    @Test
    void anIdleSetTakesNoSnapshot() {
        assertThat(isDueAMinuteLater(1_000, 0)).isFalse();
    }

    @Test
    void aLargeStoreKeepsALongLog() {
        assertThat(isDueAMinuteLater(200 * MEGABYTE, 10_000 * MEGABYTE)).isFalse();
        assertThat(pace.isDueAfter(56 * MEGABYTE, () -> 10_000 * MEGABYTE)).isTrue();
    }
}
