package io.partita.planner.queries.spill;

import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.PackedValues;
import io.partita.planner.values.row.Row;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rows in chunks of a {@link SpillFile}, which several of these may share. For one thread at a time; must be closed. */
public final class RowFile implements AutoCloseable {
    private static final int CHUNK_BYTES = 32 << 10;
    private static final int CHUNK_ROWS = 1_024;

    /** Only a long row makes a chunk longer than this. */
    private static final int LONG_CHUNK_BYTES = 2 * CHUNK_BYTES;

    /** A window reads at its row, and at both ends of each frame. */
    private static final int CACHED_CHUNKS = 8;

    private final SpillFile file;
    private final List<Chunk> chunks = new ArrayList<>();
    private final Deque<DecodedChunk> cached = new ArrayDeque<>();
    private PackedValues unwritten = new PackedValues(new byte[0]);
    private long size;
    private long written;
    private long excessBytes;
    private boolean isClosed;

    private record Chunk(long firstRow, int rows, long start, int length) {}

    private record DecodedChunk(long firstRow, List<Row> rows, int excessBytes) {}

    public RowFile(SpillFile file) {
        this.file = file;
        file.retain();
    }

    public void add(Row row) {
        unwritten.put(row);
        if (++size - written == CHUNK_ROWS || unwritten.length() >= CHUNK_BYTES) {
            writeChunk();
        }
    }

    private void writeChunk() {
        byte[] bytes = unwritten.finish();
        chunks.add(new Chunk(written, (int) (size - written), file.append(bytes), bytes.length));
        written = size;
        if (bytes.length > LONG_CHUNK_BYTES) {
            unwritten = new PackedValues(new byte[0]);
        }
    }

    /** Writes the last rows, and frees their buffer. */
    void flush() {
        if (size > written) {
            writeChunk();
        }
        unwritten = new PackedValues(new byte[0]);
    }

    public long size() {
        return size;
    }

    /** The bytes that the cache holds beyond its usual size, because of long rows. */
    long excessBytes() {
        return excessBytes;
    }

    /** A row by its number. Rows near those that were read lately need no read of the file. */
    Row get(long row) {
        for (DecodedChunk near : cached) {
            if (row >= near.firstRow && row < near.firstRow + near.rows.size()) {
                return near.rows.get((int) (row - near.firstRow));
            }
        }
        if (row >= written) {
            flush();
        }
        int found =
                Collections.binarySearch(chunks, new Chunk(row, 0, 0, 0), Comparator.comparingLong(Chunk::firstRow));
        Chunk chunk = chunks.get(found < 0 ? -found - 2 : found);
        PackedValues bytes = read(chunk);
        cached.addFirst(new DecodedChunk(
                chunk.firstRow,
                Stream.generate(bytes::take).limit(chunk.rows).toList(),
                Math.max(0, chunk.length - LONG_CHUNK_BYTES)));
        excessBytes += cached.getFirst().excessBytes;
        if (cached.size() > CACHED_CHUNKS) {
            excessBytes -= cached.removeLast().excessBytes;
        }
        return get(row);
    }

    private PackedValues read(Chunk chunk) {
        return new PackedValues(file.read(chunk.start, chunk.length));
    }

    /** All rows in their order. Closing the cursor closes this. */
    public Cursor<Row> drain() {
        flush();
        return new Cursor<Row>() {
            private int nextChunk;
            private int left;
            private PackedValues bytes = unwritten;

            @Override
            public @Nullable Row next() {
                if (left == 0) {
                    if (nextChunk >= chunks.size()) {
                        return null;
                    }
                    left = chunks.get(nextChunk).rows;
                    bytes = read(chunks.get(nextChunk++));
                }
                left--;
                return bytes.take();
            }

            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void close() {
                RowFile.this.close();
            }
        };
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            chunks.clear();
            cached.clear();
            file.release();
        }
    }
}
