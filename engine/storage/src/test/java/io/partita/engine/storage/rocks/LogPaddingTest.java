package io.partita.engine.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.WriteBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A log that ends in padding, as a crash leaves it, loses no commit and hides no damage. */
@EnabledOnOs(OS.LINUX)
class LogPaddingTest {
    private static final int ROWS = 100;

    @TempDir
    private Path directory;

    private Path log;
    private byte[] padded;
    private int recordBytes;

    @BeforeEach
    void write() throws IOException {
        try (RocksStore store = RocksStore.open(directory, StoreBudget.DEFAULT)) {
            log = LogRepair.logs(directory.resolve("data")).get(0);
            commit(store, 0, 1);
            recordBytes = (int) Files.size(log);
            commit(store, 1, ROWS);
            padded = Files.readAllBytes(log);
        }
        assertThat(padded.length).isGreaterThan(10 * ROWS * recordBytes);
    }

    private static void commit(RocksStore store, int from, int to) {
        for (int row = from; row < to; row++) {
            WriteBatch batch = new WriteBatch();
            batch.put(
                    ByteBuffer.allocate(Integer.BYTES).putInt(row).array(),
                    "x".repeat(200).getBytes(StandardCharsets.UTF_8));
            store.commit(batch);
        }
    }

    private int rows() {
        try (RocksStore store = RocksStore.open(directory, StoreBudget.DEFAULT);
                OrderedStore.Entries entries = store.range(new byte[0], new byte[0], false)) {
            int rows = 0;
            while (entries.next()) {
                rows++;
            }
            return rows;
        }
    }

    private void assertRefused() {
        assertThatThrownBy(this::rows).hasMessageContaining("is not as it was written");
    }

    @Test
    void paddingIsCutOff() throws IOException {
        Files.write(log, padded);

        assertThat(rows()).isEqualTo(ROWS);
    }

    @Test
    void damageToTheLastCommitIsRefused() throws IOException {
        padded[ROWS * recordBytes - 20] ^= 1;
        Files.write(log, padded);

        assertRefused();
    }

    @Test
    void aCommitThatWasPartlyWrittenIsDropped() throws IOException {
        int sector = (ROWS * recordBytes - 1) / 512 * 512;
        Arrays.fill(padded, sector, padded.length, (byte) 0);
        Files.write(log, padded);

        assertThat(rows()).isEqualTo(sector / recordBytes);
    }

    @Test
    void anEarlierLogMayEndInPadding() throws IOException {
        divide(80, 80);

        assertThat(rows()).isEqualTo(ROWS);
    }

    @Test
    void zerosInPlaceOfItsLastCommitAreRefused() throws IOException {
        divide(79, 80);

        assertRefused();
    }

    @Test
    void itsPaddingHidesNoDamageInTheNextLog() throws IOException {
        padded[ROWS * recordBytes - 20] ^= 1;
        divide(ROWS - 1, ROWS - 1);

        assertRefused();
    }

    /** Leaves the first rows in the log, and moves the last ones to the next log. Both end in zeros. */
    private void divide(int kept, int firstMoved) throws IOException {
        Files.write(log, Arrays.copyOf(Arrays.copyOf(padded, kept * recordBytes), padded.length));
        Files.write(
                log.resolveSibling("000099.log"), Arrays.copyOfRange(padded, firstMoved * recordBytes, padded.length));
    }

    @Test
    void commitsGoOnThroughSeveralLogs() {
        try (RocksStore store = RocksStore.open(directory, new StoreBudget(1 << 20, 256 << 10, 0))) {
            commit(store, ROWS, 3_000);
        }

        assertThat(rows()).isEqualTo(3_000);
    }
}
