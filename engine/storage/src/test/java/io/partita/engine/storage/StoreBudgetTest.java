package io.partita.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoreBudgetTest {

    private static final long MEGABYTE = 1 << 20;
    private static final StoreBudget SMALL = new StoreBudget(MEGABYTE, MEGABYTE, MEGABYTE, 32 * MEGABYTE);

    @ParameterizedTest
    @CsvSource({"512, 32", "2048, 32", "2548, 200", "7048, 2000"})
    void onlyALargeHeapGivesMoreToRanges(long heap, long ranges) {
        assertThat(SMALL.owningHeap(heap * MEGABYTE))
                .isEqualTo(new StoreBudget(MEGABYTE, MEGABYTE, MEGABYTE, ranges * MEGABYTE));
    }

    @Test
    void aSettingGoesBeforeTheHeap() {
        assertThat(SMALL.owningHeap(1L << 36).withCaches(16 * MEGABYTE)).isEqualTo(SMALL.withCaches(16 * MEGABYTE));
    }
}
