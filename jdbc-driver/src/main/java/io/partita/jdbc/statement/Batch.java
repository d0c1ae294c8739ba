package io.partita.jdbc.statement;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.PackedValues;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a batch, in parts that are executed one after another. Nothing may be written before the batch is
 * executed, so full parts wait packed: first on the heap, then in a temporary file that only this account can read. For
 * one thread at a time.
 */
public final class Batch implements AutoCloseable {
    private static final int PART_ENTRIES = 5_000;
    private static final long PART_BYTES = 4L << 20;

    /** The part of what a statement may hold that packed entries take on the heap. */
    private static final int SHARE = 4;

    private final long maxHeapBytes;
    private final Queue<Part> parts = new ArrayDeque<>();
    private List<List<@Nullable AttributeValue>> last = new ArrayList<>();
    private long lastBytes;
    private long heapBytes;
    private long earlierBytes;
    private int size;
    private @Nullable FileChannel file;

    private record Part(int entries, Content content) {}

    private interface Content {
        byte[] read() throws IOException;
    }

    public Batch(long maxIntermediateBytes) {
        this.maxHeapBytes = maxIntermediateBytes / SHARE;
    }

    /** How many entries were added. */
    public int size() {
        return size;
    }

    /**
     * Adds an entry, which has as many values as the others.
     *
     * @throws SQLException 53100 if the temporary file cannot be written; the batch stays as it was
     */
    public void add(List<@Nullable AttributeValue> entry) throws SQLException {
        if (last.size() >= PART_ENTRIES || lastBytes >= PART_BYTES) {
            packLast();
        }
        for (AttributeValue value : entry) {
            lastBytes += HeapSize.of(value);
        }
        last.add(entry);
        size++;
    }

    /** The heap that all entries would take as objects. */
    public long unpackedBytes() {
        return earlierBytes + lastBytes;
    }

    private void packLast() throws SQLException {
        List<@Nullable AttributeValue> values =
                new ArrayList<>(last.size() * last.get(0).size());
        last.forEach(values::addAll);
        byte[] packed = PackedValues.pack(values);
        boolean fits = heapBytes + packed.length <= maxHeapBytes;
        try {
            parts.add(new Part(last.size(), fits ? () -> packed : spill(packed)));
        } catch (IOException e) {
            throw failure(e);
        }
        heapBytes += fits ? packed.length : 0;
        earlierBytes += lastBytes;
        last.clear();
        lastBytes = 0;
    }

    private Content spill(byte[] packed) throws IOException {
        if (file == null) {
            file = FileChannel.open(
                    Files.createTempFile("partita-batch", null),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        FileChannel channel = file;
        long start = channel.position();
        int length = packed.length;
        for (ByteBuffer bytes = ByteBuffer.wrap(packed); bytes.hasRemaining(); ) {
            channel.write(bytes);
        }
        return () -> {
            ByteBuffer bytes = ByteBuffer.allocate(length);
            while (bytes.hasRemaining()) {
                if (channel.read(bytes, start + bytes.position()) < 0) {
                    throw new EOFException();
                }
            }
            return bytes.array();
        };
    }

    public boolean hasNextPart() {
        return !last.isEmpty();
    }

    /**
     * Removes and returns the first entries.
     *
     * @throws SQLException 53100 if the temporary file cannot be read
     */
    public List<List<@Nullable AttributeValue>> nextPart() throws SQLException {
        Part part = parts.poll();
        if (part == null) {
            List<List<@Nullable AttributeValue>> rest = last;
            last = new ArrayList<>();
            return rest;
        }
        try {
            List<@Nullable AttributeValue> values =
                    PackedValues.unpack(part.content().read());
            int width = values.size() / part.entries();
            return IntStream.range(0, part.entries())
                    .mapToObj(i -> values.subList(i * width, (i + 1) * width))
                    .toList();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static SQLException failure(IOException cause) {
        return SqlErrors.of(
                SqlState.NO_ROOM,
                "a large batch waits in a file in java.io.tmpdir, which cannot be used: " + cause
                        + "; execute smaller batches, or raise maxIntermediateBytes",
                cause);
    }

    /** Deletes the temporary file. */
    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            // Must not hide the counts of what was written.
            System.getLogger(Batch.class.getName()).log(System.Logger.Level.DEBUG, "a batch's file did not close", e);
        }
    }
}
