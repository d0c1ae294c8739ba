package io.partita.engine.server.item.extension;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.request.WriteRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The parts of large transactions that have arrived, by request token. They are only in memory and lock nothing. An
 * upload that gets no further part is dropped, so a client that dies leaves nothing behind. Safe for any number of threads.
 */
public final class Uploads {
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final long maxHeapBytes;
    private final BiConsumer<Duration, Runnable> timer;
    private final Map<String, Upload> uploads = new HashMap<>();
    private long heapBytes;
    private long partsSoFar;

    /**
     * Uploads within a bound.
     *
     * @param maxHeapBytes the estimated heap that all of them may take together
     * @param timer runs a task after a delay
     */
    public Uploads(long maxHeapBytes, BiConsumer<Duration, Runnable> timer) {
        this.maxHeapBytes = maxHeapBytes;
        this.timer = timer;
    }

    /** @param bytes of its items, which count towards the limit of a transaction */
    record Part(List<WriteRequest> writes, long bytes, long heapBytes) {}

    private static final class Upload {
        private final Deque<Part> parts = new ArrayDeque<>();
        private int writes;
        private long bytes;
        private long lastPart;
    }

    /**
     * Adds a part. One that comes again replaces itself and all later parts.
     *
     * @param offset how many writes the earlier parts have
     * @throws StoreException UNAVAILABLE if earlier parts are missing; VALIDATION above the limit; THROTTLED without room
     */
    synchronized void add(String token, int offset, Part part, TransactionLimit limit) {
        Upload upload = uploads.computeIfAbsent(token, unused -> new Upload());
        cut(upload, offset);
        try {
            requireWrites(upload, offset);
            limit.check(offset + part.writes().size(), upload.bytes + part.bytes());
        } catch (StoreException refused) {
            remove(token);
            throw refused;
        }
        long number = ++partsSoFar;
        upload.lastPart = number;
        timer.accept(IDLE, () -> expire(token, number));
        if (heapBytes + part.heapBytes() > maxHeapBytes) {
            throw new StoreException(
                    ErrorCode.THROTTLED,
                    "Large transactions would take " + (heapBytes + part.heapBytes())
                            + " bytes of the server's heap, and the most is " + maxHeapBytes
                            + "; commit fewer items at a time, or give the server more heap");
        }
        upload.parts.add(part);
        count(upload, part, 1);
    }

    /** All writes of an upload, in order. */
    synchronized List<WriteRequest> writes(String token, int total) {
        Upload upload = uploads.getOrDefault(token, new Upload());
        requireWrites(upload, total);
        return upload.parts.stream().flatMap(part -> part.writes().stream()).toList();
    }

    synchronized void remove(String token) {
        Upload upload = uploads.remove(token);
        if (upload != null) {
            cut(upload, 0);
        }
    }

    private synchronized void expire(String token, long lastPart) {
        Upload upload = uploads.get(token);
        if (upload != null && upload.lastPart == lastPart) {
            remove(token);
        }
    }

    private void cut(Upload upload, int writes) {
        while (upload.writes > writes) {
            count(upload, upload.parts.removeLast(), -1);
        }
    }

    private void count(Upload upload, Part part, int sign) {
        upload.writes += sign * part.writes().size();
        upload.bytes += sign * part.bytes();
        heapBytes += sign * part.heapBytes();
    }

    private static void requireWrites(Upload upload, int expected) {
        if (upload.writes != expected) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    "This server has " + upload.writes + " of the first " + expected
                            + " writes of the transaction; send it again from its first part");
        }
    }
}
