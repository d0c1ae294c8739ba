package io.partita.engine.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.WriteBatch;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/** What a lookup reads of a file does not grow with the file. */
class LookupCostTest {
    private static final int KEYS = 200_000;
    private static final int LOOKUPS = 200;
    private static final StoreBudget BUDGET = new StoreBudget(64 << 10, 32 << 20, 0);

    @Test
    void aFilterThatIsLargerThanTheCacheIsReadInParts(@TempDir Path path) throws Exception {
        try (DataDirectory directory = DataDirectory.open(path, StoreKind.UNLOGGED);
                StoreCaches caches = new StoreCaches(BUDGET);
                RocksDatabase database = RocksDatabase.open(directory, new DiskReserve(directory), caches)) {
            WriteBatch batch = new WriteBatch();
            for (int i = 0; i < KEYS; i++) {
                batch.put(key(i), new byte[8]);
            }
            database.writeUnlogged(batch);
            database.raw().compactRange();
        }
        // Opened again, because the filter stays pinned in a file that was only moved out of level 0.
        try (DataDirectory directory = DataDirectory.open(path, StoreKind.UNLOGGED);
                StoreCaches caches = new StoreCaches(BUDGET);
                RocksDatabase database = RocksDatabase.open(directory, new DiskReserve(directory), caches)) {
            RocksDB raw = database.raw();
            raw.setPerfLevel(PerfLevel.ENABLE_COUNT);
            PerfContext counts = raw.getPerfContext();
            counts.reset();
            for (int i = 0; i < LOOKUPS; i++) {
                assertThat(raw.get(key(i * 7_919 % KEYS))).hasSize(8);
            }
            assertThat(counts.getBlockReadByte() / LOOKUPS)
                    .as("bytes for a lookup; the filter has 250,000")
                    .isBetween(1L, 20_000L);
        }
    }

    private static byte[] key(int row) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(row).array();
    }
}
