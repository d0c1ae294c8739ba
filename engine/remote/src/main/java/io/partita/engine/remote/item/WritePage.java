package io.partita.engine.remote.item;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.table.KnownKeys;
import io.partita.engine.remote.table.KnownKeys.Shape;
import io.partita.engine.remote.value.RequestJson;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A request for many writes, while it is filled: {@code {"Writes": [{"PutItem": {...}}, ...]}}. For one thread. */
final class WritePage {
    /** What a Partita server takes. */
    private static final int MAX_WRITES = 500;

    /** A quarter of what a Partita server takes: more at a time would be no faster. */
    private static final int MAX_BYTES = 4 << 20;

    private static final byte[] BEGIN =
            "{\"ReturnConsumedCapacity\":\"INDEXES\",\"Writes\":[".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] END = "]}".getBytes(StandardCharsets.US_ASCII);

    private final KnownKeys known;
    private final Map<String, Shape> shapes = new HashMap<>();
    private final List<WriteRequest> writes = new ArrayList<>();
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    WritePage(KnownKeys known) {
        this.known = known;
        bytes.writeBytes(BEGIN);
    }

    /**
     * Adds a write, unless that is one too many. The first is none, however large it is.
     *
     * @throws StoreException if the keys of its table cannot be had
     */
    boolean add(WriteRequest write) {
        if (writes.size() == MAX_WRITES) {
            return false;
        }
        byte[] json = json(write);
        if (!writes.isEmpty()) {
            if (bytes.size() + json.length > MAX_BYTES) {
                return false;
            }
            bytes.write(',');
        }
        bytes.writeBytes(json);
        writes.add(write);
        return true;
    }

    private byte[] json(WriteRequest write) {
        if (write instanceof WriteRequest.Put put) {
            return RequestJson.of("PutItem", WireWrites.put(put));
        }
        Shape shape = shapes.computeIfAbsent(write.table(), known::of);
        if (write instanceof WriteRequest.Delete delete) {
            return RequestJson.of("DeleteItem", WireWrites.delete(delete, shape));
        } else if (write instanceof WriteRequest.UpdateItem update) {
            return RequestJson.of("UpdateItem", WireWrites.update(update, shape));
        }
        throw WireWrites.noWrite();
    }

    List<WriteRequest> writes() {
        return writes;
    }

    /** What the page takes for the keys of the tables in which it updates or deletes, by name. */
    Map<String, Shape> shapes() {
        return shapes;
    }

    /** The whole request; to be called once. */
    byte[] finish() {
        bytes.writeBytes(END);
        return bytes.toByteArray();
    }
}
