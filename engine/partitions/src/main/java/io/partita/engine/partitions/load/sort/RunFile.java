package io.partita.engine.partitions.load.sort;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.storage.OrderedStore;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sorted runs in a temporary file. Only its owner can read the file, and not even a killed process leaves it behind. */
final class RunFile {
    private static final int MIN_BUFFER = 1 << 10;
    private static final int MAX_BUFFER = 1 << 16;

    private final List<Long> ends = new ArrayList<>();
    private @Nullable FileChannel channel;

    void append(OrderedStore.Entries run) {
        try {
            if (channel == null) {
                channel = FileChannel.open(
                        Files.createTempFile(directory(), "partita-", ".runs"),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
            }
            ByteBuffer buffer = ByteBuffer.allocate(MAX_BUFFER);
            while (run.next()) {
                int size = CopiedEntries.HEADER + run.key().length + run.value().length;
                if (buffer.remaining() < size) {
                    drain(buffer, channel);
                    buffer = buffer.capacity() < size ? ByteBuffer.allocate(size) : buffer;
                }
                CopiedEntries.write(buffer, run.key(), run.value());
            }
            drain(buffer, channel);
            ends.add(channel.position());
        } catch (IOException failure) {
            throw failed(failure);
        }
    }

    private static void drain(ByteBuffer buffer, FileChannel to) throws IOException {
        buffer.flip();
        while (buffer.hasRemaining()) {
            to.write(buffer);
        }
        buffer.clear();
    }

    /** A walk over each run. Their buffers share the memory. */
    List<OrderedStore.Entries> runs(long memory) {
        List<OrderedStore.Entries> runs = new ArrayList<>();
        long start = 0;
        for (long end : ends) {
            runs.add(new Run(start, end, (int) Math.max(MIN_BUFFER, Math.min(MAX_BUFFER, memory / ends.size()))));
            start = end;
        }
        return runs;
    }

    private final class Run extends CopiedEntries {
        private final long end;
        private long position;
        private ByteBuffer buffer;

        Run(long start, long end, int bufferSize) {
            this.position = start;
            this.end = end;
            this.buffer = ByteBuffer.allocate(bufferSize).limit(0);
        }

        @Override
        public boolean next() {
            if (position - buffer.remaining() == end) {
                close();
                return false;
            }
            require(HEADER);
            require(HEADER + buffer.getInt(buffer.position()) + buffer.getInt(buffer.position() + Integer.BYTES));
            buffer.position(read(buffer, buffer.position()));
            return true;
        }

        private void require(int size) {
            if (buffer.remaining() >= size) {
                return;
            }
            buffer = buffer.capacity() < size ? ByteBuffer.allocate(size).put(buffer) : buffer.compact();
            try {
                while (buffer.position() < size) {
                    int read = Objects.requireNonNull(channel).read(buffer, position);
                    if (read < 0) {
                        throw new EOFException("the file has become shorter");
                    }
                    position += read;
                }
            } catch (IOException failure) {
                throw failed(failure);
            }
            buffer.flip();
        }
    }

    private static Path directory() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    private static StoreException failed(IOException failure) {
        return failure instanceof ClosedByInterruptException
                ? new StoreException(ErrorCode.UNAVAILABLE, "The sorting of rows was interrupted", failure)
                : new StoreException(
                        ErrorCode.STORAGE_FULL,
                        "The rows cannot be sorted in a temporary file in " + directory() + ": " + failure
                                + ". Make room there, or set java.io.tmpdir to another directory",
                        failure);
    }

    void close() {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException failure) {
            throw failed(failure);
        }
    }
}
