package io.partita.engine.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.storage.WriteBatch;
import io.partita.tck.fixtures.Seeds;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** Our encoding of batches, beside RocksDB's own. */
class BatchRecordTest {
    private static final int KEYS = 100;

    @BeforeAll
    static void load() {
        RocksLibrary.load();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 127, 128, 16_383, 16_384, 1 << 21, BatchRecord.MOST_BYTES / 2, BatchRecord.MOST_BYTES})
    void hasTheBytesThatRocksDbWouldWrite(int length) throws RocksDBException {
        byte[] key = {1, 2};
        byte[] bytes = new byte[length];
        new Random(Seeds.one()).nextBytes(bytes);
        WriteBatch ours = new WriteBatch();
        ours.put(key, bytes);
        ours.delete(bytes);
        ours.deleteRange(bytes, key);
        try (org.rocksdb.WriteBatch theirs = new org.rocksdb.WriteBatch();
                org.rocksdb.WriteBatch record = BatchRecord.of(key, ours.changes())) {
            theirs.putLogData(key);
            theirs.put(key, bytes);
            theirs.delete(bytes);
            theirs.deleteRange(bytes, key);
            assertThat(Arrays.mismatch(record.data(), theirs.data())).isEqualTo(-1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastChangeOfAKeyWinsInALargeBatch(boolean hasRanges, @TempDir Path directory) throws RocksDBException {
        Random random = new Random(Seeds.one());
        WriteBatch batch = new WriteBatch();
        Map<Byte, byte[]> expected = new HashMap<>();
        for (int i = 0; i < 10 * KEYS; i++) {
            byte key = (byte) random.nextInt(KEYS);
            if (random.nextBoolean()) {
                expected.put(key, new byte[] {(byte) i, (byte) (i >> Byte.SIZE)});
                batch.put(new byte[] {key}, expected.get(key));
            } else if (hasRanges) {
                expected.keySet().removeIf(other -> other >= key && other < key + 3);
                batch.deleteRange(new byte[] {key}, new byte[] {(byte) (key + 3)});
            } else {
                expected.remove(key);
                batch.delete(new byte[] {key});
            }
        }
        try (Options options = new Options().setCreateIfMissing(true);
                RocksDB database = RocksDB.open(options, directory.toString());
                WriteOptions writing = new WriteOptions();
                org.rocksdb.WriteBatch record = BatchRecord.of(new byte[0], batch.changes())) {
            database.write(writing, record);
            for (byte key = 0; key < KEYS; key++) {
                assertThat(database.get(new byte[] {key})).as("key %d", key).isEqualTo(expected.get(key));
            }
        }
    }
}
