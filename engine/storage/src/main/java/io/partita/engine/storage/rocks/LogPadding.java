package io.partita.engine.storage.rocks;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Keeps zeros ahead of the end of RocksDB's log while small commits are synced. A sync of bytes that replace zeros is
 * one write to the device; a sync of appended bytes also has to write the new size of the file. PostgreSQL fills its log
 * segments for the same reason.
 *
 * <p>RocksDB writes at a position of its own, and cuts the file there when it closes it. Zeros are only appended, and only
 * between its writes, so they replace nothing. After a crash {@link LogRepair} removes them. For the committing thread.
 */
final class LogPadding {
    /** The gain was measured, and the sharing of the file was tested, only there. */
    private static final boolean IS_LINUX = System.getProperty("os.name").equals("Linux");

    /** Larger writes make larger pages in the cache of the kernel, which cost more at each sync. */
    private static final int PAGE_BYTES = 4 << 10;

    private static final int PADDING_BYTES = 256 << 10;

    /** Zeros double what is written, which pays if this many syncs share them. */
    private static final int LEAST_SYNCS = 64;

    private final Path data;

    /** The zeros that lay ahead when the counts began. */
    private long padded;

    /** Counted since zeros were appended, or were last found not to pay. */
    private long bytes;

    private int syncs;

    LogPadding(Path data) {
        this.data = data;
    }

    /** Takes note of a batch that is in the log. */
    void written(long batchBytes, boolean isSynced) {
        bytes += batchBytes + LogBlock.HEADER_BYTES;
        syncs += isSynced ? 1 : 0;
        boolean isDue = IS_LINUX && bytes >= padded && syncs >= LEAST_SYNCS;
        if (isDue || bytes >= PADDING_BYTES) {
            padded = isDue ? PADDING_BYTES : 0;
            bytes = 0;
            syncs = 0;
        }
        if (isDue) {
            append();
        }
    }

    private void append() {
        try {
            List<Path> logs = LogRepair.logs(data);
            if (!logs.isEmpty()) {
                try (OutputStream log = Files.newOutputStream(logs.get(logs.size() - 1), StandardOpenOption.APPEND)) {
                    byte[] page = new byte[PAGE_BYTES];
                    for (int i = 0; i < PADDING_BYTES / PAGE_BYTES; i++) {
                        log.write(page);
                    }
                }
            }
        } catch (IOException | UncheckedIOException failure) {
            // The commit is done. If the device is full or broken, the next one reports that.
        }
    }
}
