package io.partita.engine.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.WriteBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What {@link LogPadding} and {@link LogRepair} assume of RocksDB's logs, and another version of RocksDB could change. */
@EnabledOnOs(OS.LINUX)
class LogAssumptionsTest {
    private static final int BLOCK_BYTES = 32 << 10;

    @TempDir
    private Path directory;

    @Test
    void noOptionChangesTheFormOfLogs() throws IOException {
        RocksStore.open(directory, StoreBudget.DEFAULT).close();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory.resolve("data"), "OPTIONS-*")) {
            assertThat(Files.readAllLines(files.iterator().next()))
                    .map(String::trim)
                    .contains(
                            "recycle_log_file_num=0",
                            "wal_compression=kNoCompression",
                            "track_and_verify_wals=false",
                            "async_wal_precreate=false",
                            "manual_wal_flush=false",
                            "two_write_queues=false");
        }
    }

    @Test
    void eachCommitReplacesTheZerosOfTheHighestLogAndHasTheNextNumber() throws IOException {
        Set<Path> logs = new HashSet<>();
        long first = 0;
        try (RocksStore store = RocksStore.open(directory, new StoreBudget(1 << 20, 256 << 10, 0))) {
            for (int row = 0; row < 40; row++) {
                WriteBatch batch = new WriteBatch();
                batch.put(new byte[] {(byte) row}, new byte[row % 4 == 0 ? 3 * BLOCK_BYTES : 100]);
                store.commit(batch);
                Path live = Collections.max(LogRepair.logs(directory.resolve("data")));
                long number = lastSequenceNumber(live);
                first = row == 0 ? number : first;

                assertThat(number).isEqualTo(first + row);
                Files.write(live, new byte[1_000], StandardOpenOption.APPEND);
                logs.add(live);
            }
        }
        assertThat(logs).hasSizeGreaterThan(2);
    }

    /** Reads the records up to the first zeros. A header has a checksum, a length, and a kind: whole, first, middle or last. */
    private static long lastSequenceNumber(Path log) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(log)).order(ByteOrder.LITTLE_ENDIAN);
        long number = -1;
        for (int at = 0; at + LogBlock.HEADER_BYTES <= bytes.limit() && bytes.get(at + 6) != 0; ) {
            int kind = bytes.get(at + 6);
            assertThat(kind).isBetween(1, 4);
            number = kind <= 2 ? bytes.getLong(at + LogBlock.HEADER_BYTES) : number;
            at += LogBlock.HEADER_BYTES + bytes.getChar(at + 4);
        }
        return number;
    }
}
