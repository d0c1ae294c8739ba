package io.partita.engine.storage.rocks;

import io.partita.engine.api.error.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Cuts off the unfinished end of the logs after a power loss, before RocksDB reads them. It refuses logs that are
 * damaged anywhere else.
 *
 * <p>Of the data after the last sync, a device may keep some pages and lose others. No recovery mode of RocksDB fits.
 * One treats every gap as damage, and the database stays closed. Another silently drops acknowledged writes after a
 * gap. All skip zeros up to the end of a block.
 *
 * <p>The log itself shows the difference. A batch that was written after everything before it had been synced carries
 * a mark ({@link RocksDatabase#ALL_BEFORE_IS_DURABLE}). If such a batch follows the gap, acknowledged writes are
 * missing: the log is damaged. If none follows, and the gap is zeros or the end of the file, then no missing write had
 * been acknowledged: the end is cut off.
 *
 * <p>A log that RocksDB has left for the next one may still end in the zeros of {@link LogPadding}. They are no gap if the
 * next log goes on with the next sequence number.
 *
 * <p>One case looks exactly like an interrupted write: damage to the length of the very last batch.
 */
final class LogRepair {
    private final Path directory;

    /** The first damaged position, or null. */
    private @Nullable Path file;

    private long cut;
    private boolean unwritten;

    private final ByteBuffer header =
            ByteBuffer.allocate(LogBlock.BATCH_HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);

    /** The sequence number that follows the whole batches before the first damaged position. */
    private long nextSequence = -1;

    private LogRepair(Path directory) {
        this.directory = directory;
    }

    /**
     * @param data the files of RocksDB, which must not be open
     * @throws StoreException CORRUPTION if acknowledged writes may be missing, LOCKED if another process has the files open
     */
    static void run(DataDirectory data) {
        try {
            FileChannel lock = data.lockData();
            try (lock) {
                new LogRepair(data.path()).repair(logs(data.data()));
            }
        } catch (IOException e) {
            throw RocksFailure.ofFiles(data.path(), e);
        }
    }

    /** The oldest comes first. */
    static List<Path> logs(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            return files.filter(log -> log.getFileName().toString().matches("[0-9]+\\.log"))
                    .sorted(Comparator.comparingLong(LogRepair::number))
                    .toList();
        }
    }

    private static long number(Path log) {
        String name = log.getFileName().toString();
        return Long.parseLong(name.substring(0, name.length() - ".log".length()));
    }

    private void repair(List<Path> logs) throws IOException {
        for (Path log : logs) {
            read(log);
        }
        if (file == null) {
            return;
        }
        if (!unwritten) {
            throw damaged();
        }
        truncate(file, cut);
        for (Path later : logs.subList(logs.indexOf(file) + 1, logs.size())) {
            truncate(later, 0);
        }
    }

    private void read(Path log) throws IOException {
        byte[] bytes = new byte[LogBlock.BYTES];
        try (InputStream stream = Files.newInputStream(log)) {
            long start = 0;
            for (int size = stream.readNBytes(bytes, 0, bytes.length);
                    size > 0;
                    size = stream.readNBytes(bytes, 0, bytes.length)) {
                read(log, start, new LogBlock(bytes, size));
                start += size;
            }
        }
    }

    private void read(Path log, long start, LogBlock block) throws IOException {
        int at = 0;
        while (!block.isEnd(at)) {
            int end = block.end(at);
            if (end >= 0) {
                boolean endsBatch = block.readHeader(at, header);
                if (file != null && unwritten && start + at == 0 && header.getLong(0) == nextSequence) {
                    truncate(file, cut);
                    file = null;
                }
                if (file == null && endsBatch) {
                    nextSequence = header.getLong(0) + header.getInt(Long.BYTES);
                } else if (file != null && block.mayProveDurability(at)) {
                    throw damaged();
                }
                at = end;
            } else {
                int next = block.next(at + 1);
                if (file == null) {
                    file = log;
                    cut = start + at;
                    unwritten = block.isUnwritten(at, next);
                } else if (start + at == 0) {
                    // The gap may be only padding, which must not excuse damage in this log.
                    unwritten &= block.isUnwritten(at, next);
                }
                at = next;
            }
        }
    }

    private StoreException damaged() {
        return RocksFailure.corruption(
                directory, "the log " + file + " is not as it was written from byte " + cut + " on", null);
    }

    private static void truncate(Path log, long size) throws IOException {
        try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
            channel.truncate(size);
            channel.force(true);
        }
    }
}
