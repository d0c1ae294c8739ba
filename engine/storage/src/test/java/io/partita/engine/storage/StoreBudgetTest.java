package io.partita.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class StoreBudgetTest {

    private static final long MEGABYTE = 1 << 20;
    private static final StoreBudget SMALL = new StoreBudget(MEGABYTE, MEGABYTE, MEGABYTE, 32 * MEGABYTE);

    @Test
    void theCachesTogetherStayWithinASetting() {
        StoreBudget set = SMALL.withCaches(160 * MEGABYTE);
        long ranges = set.rangeCacheBytes() + set.rangeCacheBytes() / 4;

        assertThat(set.blockCacheBytes() + set.rowCacheBytes() + ranges + set.columnCacheBytes())
                .isEqualTo(160 * MEGABYTE);
        assertThat(SMALL.withCaches(0)).isEqualTo(SMALL);
    }
}
