package io.partita.engine.vectors;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Vectors of one length by their number, outside of the heap if they have a file. Each is followed by the inverse of its norm. One thread
 * appends, and any thread reads the earlier ones.
 */
final class VectorFile implements AutoCloseable {

    private static final int CHUNK_BYTES = 4 << 20;

    /** Most tables in memory belong to tests, and are small. */
    private static final int HEAP_CHUNK_BYTES = 64 << 10;

    private final int dimensions;
    private final int perChunk;
    private final @Nullable FileChannel file;
    private final ByteBuffer record;
    private final CRC32C checksum = new CRC32C();
    private volatile FloatBuffer[] chunks = {};
    private int size;

    /** Its owner, and the searches that are under way. */
    private final AtomicInteger users = new AtomicInteger(1);

    private volatile boolean isDiscarded;

    /** @param path null for the heap */
    VectorFile(@Nullable Path path, int dimensions) throws IOException {
        this.dimensions = dimensions;
        this.record = ByteBuffer.allocate((dimensions + 1) * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        this.perChunk = (path == null ? HEAP_CHUNK_BYTES : CHUNK_BYTES) / record.capacity();
        this.file = path == null
                ? null
                : FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /** Takes over the first vectors of its file. The caller compares the {@link #checksum}. */
    void resume(int count) throws IOException {
        FileChannel channel = Objects.requireNonNull(file);
        for (; size < count; size++) {
            for (record.clear(); record.hasRemaining(); ) {
                if (channel.read(record, offset() + record.position()) < 0) {
                    throw new IOException("the file of its vectors ends too early");
                }
            }
            checksum.update(record.flip());
            makeRoom();
        }
    }

    /** A write through the channel reports a full disk, whereas one into the mapping would end the process. */
    void append(float[] vector) throws IOException {
        record.clear().asFloatBuffer().put(vector).put(Similarity.inverseNorm(vector));
        makeRoom();
        if (file == null) {
            chunks[size / perChunk].put(size % perChunk * (dimensions + 1), record.asFloatBuffer(), 0, dimensions + 1);
        }
        while (file != null && record.hasRemaining()) {
            file.write(record, offset() + record.position());
        }
        checksum.update(record.clear());
        size++;
    }

    private long offset() {
        return (long) size * record.capacity();
    }

    private void makeRoom() throws IOException {
        if (size % perChunk == 0) {
            FloatBuffer[] more = Arrays.copyOf(chunks, chunks.length + 1);
            more[chunks.length] = file == null
                    ? FloatBuffer.allocate(perChunk * (dimensions + 1))
                    : file.map(FileChannel.MapMode.READ_ONLY, offset(), (long) perChunk * record.capacity())
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .asFloatBuffer();
            chunks = more;
        }
    }

    /** Copies a vector. If the array has room for one more float, it also gets the inverse of the norm. */
    float[] read(int number, float[] into) {
        chunks[number / perChunk].get(number % perChunk * (dimensions + 1), into);
        return into;
    }

    int dimensions() {
        return dimensions;
    }

    int checksum() {
        return (int) checksum.getValue();
    }

    void sync() throws IOException {
        if (file != null) {
            file.force(false);
        }
    }

    /** Adds a user, which has to close this too. */
    void retain() {
        users.incrementAndGet();
    }

    /** Has the last user cut the file to nothing. A mapping would keep the space of a deleted file until the garbage collector finds it. */
    void discard() {
        isDiscarded = true;
    }

    @Override
    public void close() throws IOException {
        if (users.decrementAndGet() == 0 && file != null) {
            try (file) {
                if (isDiscarded) {
                    file.truncate(0);
                }
            }
        }
    }
}
