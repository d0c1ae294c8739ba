package io.partita.planner.queries.spill;

import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file that only its owner can read. It has no name while it is open, or on Windows ends with its handle,
 * so not even a killed process leaves it behind. It exists while some {@link RowFile} has bytes in it. For one thread at
 * a time.
 */
public final class SpillFile {
    private final Execution execution;
    private @Nullable FileChannel channel;
    private long size;
    private int users;

    public SpillFile(Execution execution) {
        this.execution = execution;
    }

    void retain() {
        users++;
    }

    /** Returns where the bytes begin. */
    long append(byte[] bytes) {
        execution.checkRunning();
        long start = size;
        long most = execution.options().work().maxSpillBytes();
        size += bytes.length;
        if (execution.spill(bytes.length) > most) {
            throw new QueryException(
                    QueryErrorCode.SPILL_EXCEEDED,
                    "the statement would need more than " + most
                            + " bytes of temporary files; ask for fewer rows or columns, or raise maxSpillBytes");
        }
        try {
            FileChannel open = channel == null ? create() : channel;
            channel = open;
            for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
                open.write(rest, start + rest.position());
            }
            return start;
        } catch (IOException failure) {
            throw failed(failure);
        }
    }

    private static FileChannel create() throws IOException {
        return FileChannel.open(
                Files.createTempFile(directory(), "partita-", ".spill"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    private static Path directory() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    byte[] read(long start, int length) {
        execution.checkRunning();
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try {
            while (bytes.hasRemaining()) {
                if (Objects.requireNonNull(channel).read(bytes, start + bytes.position()) < 0) {
                    throw new EOFException("the file has become shorter");
                }
            }
            return bytes.array();
        } catch (IOException failure) {
            throw failed(failure);
        }
    }

    private QueryException failed(IOException failure) {
        // An interrupt closes the channel.
        execution.checkRunning();
        return QueryException.of(
                QueryErrorCode.SPILL_FAILED,
                "the rows of the statement do not fit into memory, and a temporary file in " + directory()
                        + " cannot be used: " + failure
                        + "; make room there, set java.io.tmpdir to another directory, or raise maxIntermediateBytes",
                failure);
    }

    void release() {
        if (--users > 0) {
            return;
        }
        execution.spill(-size);
        size = 0;
        FileChannel open = channel;
        channel = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException failure) {
            throw failed(failure);
        }
    }
}
