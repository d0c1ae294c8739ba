package io.partita.engine.partitions.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.Reducer;
import io.partita.engine.api.reduction.Reduction;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** How much a page with a reducer evaluates, and what it costs. */
final class ReducedPagesTest {
    private static final int ITEMS = 40;
    private static final Item SUMMARY = Item.of(Map.of("", AttributeValue.of(true)));

    /** @param taken items of a partition after which it stops; 0 declines */
    private record Taking(int taken) implements Reducer {
        @Override
        public @Nullable List<Item> reduce(Iterator<Item> items) {
            for (int i = 0; i < taken && items.hasNext(); i++) {
                items.next();
            }
            return taken == 0 ? null : List.of(SUMMARY);
        }

        @Override
        public byte[] encoded() {
            return new byte[] {(byte) taken};
        }
    }

    /** The pages of a table of 4 MB in four partitions. */
    private static List<Page> pages(CapacityOptions capacity, @Nullable Reduction reduction) {
        try (CapacityBench bench = new CapacityBench(1, capacity)) {
            ItemStore store = bench.store();
            store.createTable(TableDefinition.of(CapacityBench.TABLE, Samples.PK));
            for (int i = 0; i < ITEMS; i++) {
                bench.run(Duration.ofSeconds(1), Duration.ofSeconds(1), () -> {});
                store.write(new WriteRequest.Put(
                        CapacityBench.TABLE,
                        Samples.item("pk", "k" + i, "text", "x".repeat(100_000)),
                        WriteOptions.DEFAULT));
            }
            List<Page> pages = new ArrayList<>();
            Item start = null;
            do {
                Page page = store.scan(new ScanRequest(
                        CapacityBench.TABLE,
                        null,
                        0,
                        1,
                        ReadOptions.DEFAULT.reducedBy(reduction).startingAfter(start)));
                pages.add(page);
                start = page.lastKey();
            } while (start != null);
            assertThat(pages.stream().mapToInt(Page::scannedCount).sum()).isEqualTo(ITEMS);
            return pages;
        }
    }

    @Test
    void oneRequestEvaluatesSeveralMegabytesAndPaysForThem() {
        assertThat(pages(CapacityOptions.OFF, new Reduction(new Taking(ITEMS), 16)))
                .singleElement()
                .satisfies(page -> {
                    assertThat(page.items()).containsOnly(SUMMARY).hasSize(4);
                    assertThat(page.consumed().readUnits()).isBetween(488.0, 489.0);
                });
    }

    @Test
    void aStoreThatThrottlesKeepsItsPagesSmall() {
        assertThat(pages(CapacityOptions.THROTTLING, new Reduction(new Taking(ITEMS), 16)))
                .hasSameSizeAs(pages(CapacityOptions.THROTTLING, null));
    }

    @Test
    void aPageEndsWhereItsReducerStops() {
        assertThat(pages(CapacityOptions.OFF, new Reduction(new Taking(1), 16)))
                .allSatisfy(page -> assertThat(page.scannedCount()).isLessThanOrEqualTo(1));
    }

    @Test
    void partitionsThatDeclineReturnTheirItemsInSmallPages() {
        List<Page> pages = pages(CapacityOptions.OFF, new Reduction(new Taking(0), 16));

        assertThat(pages.stream().flatMap(page -> page.items().stream()))
                .hasSize(ITEMS)
                .doesNotHaveDuplicates();
        assertThat(pages).allSatisfy(page -> assertThat(page.items()).hasSizeLessThan(24));
    }
}
