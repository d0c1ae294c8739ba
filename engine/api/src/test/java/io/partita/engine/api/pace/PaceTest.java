package io.partita.engine.api.pace;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PaceTest {
    private long now = Long.MAX_VALUE;

    @Test
    void aPauseDoublesUpToTheLongest() {
        assertThat(LongStream.of(0, 1, 2, 3, 4, 65, Long.MAX_VALUE).mapToObj(GrowingPause.ofMillis(10, 50)::after))
                .extracting(Duration::toMillis)
                .containsExactly(0L, 10L, 20L, 40L, 50L, 50L, 50L);
    }

    @Test
    void aBucketPaysItsDebtAndSavesOnlyItsCapacity() {
        TokenBucket bucket = new TokenBucket(10, 5, () -> now);
        assertThat(bucket.tryTake(25)).isTrue();
        assertThat(bucket.tryTake(1)).isFalse();
        assertThat(bucket.debt()).hasSeconds(2);

        now += Duration.ofHours(1).toNanos();
        assertThat(bucket.debt()).isZero();
        bucket.take(6);
        assertThat(bucket.debt()).hasMillis(100);
    }
}
