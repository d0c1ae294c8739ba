package io.partita.engine.partitions.partition.staging;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.open.OrderedStores;
import io.partita.tck.fixtures.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class OverlaidRowsTest {

    @Test
    void rowsWithChangesOverThemReadAsIfTheChangesWereCommitted() {
        Random random = new Random(Seeds.one());
        for (int round = 0; round < 300; round++) {
            try (OrderedStore store = OrderedStores.inMemory()) {
                store.commit(batch(random));
                OrderedReads below = store.freeze();
                WriteBatch later = batch(random);
                store.commit(later);
                NavigableMap<byte[], WriteBatch.Change> changes = new TreeMap<>(Arrays::compareUnsigned);
                later.changes().forEach(change -> changes.put(change.key(), change));
                OverlaidRows overlaid = new OverlaidRows(below, changes);
                KeyRange range =
                        new KeyRange(new byte[] {(byte) random.nextInt(5)}, new byte[] {(byte) random.nextInt(5, 12)});
                boolean descending = random.nextBoolean();
                assertThat(rows(overlaid, range, descending)).isEqualTo(rows(store, range, descending));
                assertThat(overlaid.get(range.from())).isEqualTo(store.get(range.from()));
                assertThat(overlaid.growth(range))
                        .isEqualTo(rows(store, range, false).size()
                                - rows(below, range, false).size());
            }
        }
    }

    private static WriteBatch batch(Random random) {
        WriteBatch batch = new WriteBatch();
        for (int i = random.nextInt(12); i > 0; i--) {
            byte[] key = {(byte) random.nextInt(12)};
            if (random.nextInt(3) == 0) {
                batch.delete(key);
            } else {
                batch.put(key, new byte[] {(byte) random.nextInt()});
            }
        }
        return batch;
    }

    private static List<String> rows(OrderedReads store, KeyRange range, boolean descending) {
        List<String> rows = new ArrayList<>();
        try (OrderedStore.Entries entries = store.range(range.from(), range.to(), descending)) {
            while (entries.next()) {
                rows.add(entries.key()[0] + "=" + entries.value()[0]);
            }
        }
        return rows;
    }
}
