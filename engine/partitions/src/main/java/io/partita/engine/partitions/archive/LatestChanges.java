package io.partita.engine.partitions.archive;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.open.OrderedStores;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last change of each item between two times, in the order of the keys. A log is not sorted by key, so it goes through an ordered store: on the heap if
 * it is small, and otherwise in a temporary directory.
 */
final class LatestChanges implements VersionCursor {
    private static final long HEAP_BYTES = 16 << 20;
    private static final int BATCH_BYTES = 1 << 20;
    private static final StoreBudget BUDGET = new StoreBudget(8 << 20, 32 << 20, 0);

    private final @Nullable Path directory;
    private final OrderedStore sorted;
    private OrderedStore.@Nullable Entries entries;
    private @Nullable Version ahead;

    private LatestChanges(@Nullable Path directory) {
        this.directory = directory;
        this.sorted = directory == null ? OrderedStores.inMemory() : OrderedStores.unloggedAt(directory, BUDGET);
    }

    /** @param check throws if the work has to stop */
    static LatestChanges of(ArchiveFiles archive, List<Segment> log, long after, long upTo, Runnable check) {
        LatestChanges changes =
                new LatestChanges(log.stream().mapToLong(Segment::bytes).sum() > HEAP_BYTES ? temporary() : null);
        try {
            log.forEach(segment -> changes.add(new SegmentCursor(archive, segment), after, upTo, check));
            changes.entries = changes.sorted.range(new byte[0], new byte[0], false);
            changes.ahead = changes.read();
            return changes;
        } catch (RuntimeException e) {
            changes.close();
            throw e;
        }
    }

    private static Path temporary() {
        try {
            return Files.createTempDirectory("partita-replay");
        } catch (IOException e) {
            throw new StoreException(
                    ErrorCode.STORAGE_FULL, "No temporary directory can be made; check java.io.tmpdir: " + e, e);
        }
    }

    private void add(VersionCursor segment, long after, long upTo, Runnable check) {
        for (boolean hasMore = true; hasMore; ) {
            check.run();
            WriteBatch batch = new WriteBatch();
            for (int bytes = 0; hasMore && bytes < BATCH_BYTES; ) {
                Version change = segment.next();
                hasMore = change != null;
                if (change != null && change.time() > after && change.time() <= upTo) {
                    // No key is the beginning of another, so the changes of an item stay together.
                    batch.put(
                            ByteBuffer.allocate(change.key().length + Long.BYTES)
                                    .put(change.key())
                                    .putLong(change.time())
                                    .array(),
                            change.bytes());
                    bytes += change.key().length + change.bytes().length;
                }
            }
            sorted.commitLazily(batch);
        }
    }

    private @Nullable Version read() {
        if (entries == null || !entries.next()) {
            return null;
        }
        byte[] key = entries.key();
        int end = key.length - Long.BYTES;
        return new Version(Arrays.copyOf(key, end), ByteBuffer.wrap(key).getLong(end), entries.value());
    }

    @Override
    public @Nullable Version next() {
        while (ahead != null) {
            Version change = ahead;
            ahead = read();
            if (ahead == null || !Arrays.equals(ahead.key(), change.key())) {
                return change;
            }
        }
        return null;
    }

    @Override
    public void close() {
        if (entries != null) {
            entries.close();
        }
        sorted.close();
        if (directory != null) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            } catch (IOException e) {
                System.getLogger(LatestChanges.class.getName())
                        .log(System.Logger.Level.WARNING, "{0} cannot be removed: {1}", directory, e);
            }
        }
    }
}
