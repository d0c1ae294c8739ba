package io.partita.engine.partitions.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.Pending;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.keyspace.BucketRanges;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.guards.IndexedGuards;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import io.partita.engine.partitions.partition.pages.PartitionReader;
import io.partita.engine.partitions.replicaset.SetReads;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.open.OrderedStores;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How much a router fetches for a page whose buckets are in two replica sets. */
final class BucketReadsTest {
    private static final Keyspace ITEMS = Keyspace.ofTable(1, Samples.PK_SK.inOrder());
    private static final PartitionMap HALVES = new PartitionMap(
            List.of(new Partition(2, HashRange.part(0, 2), 1), new Partition(3, HashRange.part(1, 2), 2)));

    @ParameterizedTest
    @CsvSource({"1, 1", "20, 1", "500, 1", "20, 100", "500, 100"})
    void atMostTwiceThePageAnd48Entries(int limit, int itemsAKey) {
        try (OrderedStore store = OrderedStores.inMemory()) {
            WriteBatch batch = new WriteBatch();
            for (int i = 0; i < 3_000; i++) {
                String partition = "p" + i / itemsAKey;
                batch.put(
                        ITEMS.keyOf(Samples.key(partition, i)),
                        ItemEncoding.encode(Samples.item("pk", partition, "sk", i)));
            }
            store.commit(batch);
            CountedReads reads = new CountedReads(
                    new PartitionReader(store, () -> IndexedGuards.NONE, () -> Catalog.EMPTY),
                    new AtomicInteger(),
                    new AtomicInteger());
            PageRequest request = new PageRequest(
                    ITEMS,
                    BucketRanges.of(ITEMS, OrderedRange.ALL, null),
                    false,
                    new PageRequest.Evaluation(null, Projection.ALL, false, null),
                    new PageRequest.Bounds(limit, PageRequest.Bounds.PAGE_BYTES));

            assertThat(new BucketReads(HALVES, set -> reads, false, request).page())
                    .isEqualTo(reads.reader().read(request));
            assertThat(reads.entries().get()).isBetween(limit, 2 * limit + 48);
            if (itemsAKey == 1) {
                assertThat(reads.begun()).as("requests").hasValue(2);
            }
        }
    }

    private record CountedReads(PartitionReader reader, AtomicInteger entries, AtomicInteger begun)
            implements SetReads {
        @Override
        public Pending<PartialPage> beginRead(PageRequest request, boolean consistent) {
            begun.incrementAndGet();
            return SetReads.super.beginRead(request, consistent);
        }

        @Override
        public @Nullable Item get(byte[] storageKey, boolean consistent) {
            return reader.get(storageKey);
        }

        @Override
        public List<@Nullable Item> getEach(List<byte[]> storageKeys, boolean consistent) {
            return reader.get(storageKeys);
        }

        @Override
        public PartialPage read(PageRequest request, boolean consistent) {
            assertThat(begun).as("requests before the router waits").hasValueGreaterThanOrEqualTo(2);
            PartialPage page = reader.read(request);
            entries.addAndGet(page.scannedCount());
            return page;
        }
    }
}
