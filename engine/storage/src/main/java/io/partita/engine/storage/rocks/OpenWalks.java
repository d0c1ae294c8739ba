package io.partita.engine.storage.rocks;

import io.partita.engine.storage.OrderedStore;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.Snapshot;

/** The walks that are under way and the frozen states, so that they can be ended before the database is closed, and what they share. */
final class OpenWalks {
    private static final int BUFFER_BYTES = 16 << 10;

    private final Path directory;
    private final Set<RocksEntries> walks = ConcurrentHashMap.newKeySet();
    private final Set<RocksSnapshot> states = ConcurrentHashMap.newKeySet();

    /** Memory outside of the heap, dear to make and cheap to keep: as many pieces as were ever in use at once. */
    private final Queue<ByteBuffer> buffers = new ConcurrentLinkedQueue<>();

    OpenWalks(Path directory) {
        this.directory = directory;
    }

    /** The data directory, for messages. */
    Path directory() {
        return directory;
    }

    /** @param snapshot the state to read, or null for the current one */
    OrderedStore.Entries begin(
            RocksDB database, @Nullable Snapshot snapshot, byte[] from, byte[] to, boolean descending) {
        if (to.length > 0 && Arrays.compareUnsigned(from, to) >= 0) {
            return NoEntries.INSTANCE;
        }
        RocksEntries walk = new RocksEntries(database, snapshot, from, to, descending, this);
        walks.add(walk);
        return walk;
    }

    RocksSnapshot frozen(RocksSnapshot state) {
        states.add(state);
        return state;
    }

    void released(RocksSnapshot state) {
        states.remove(state);
    }

    void ended(RocksEntries walk) {
        walks.remove(walk);
    }

    /** Ends all walks and states; none may begin meanwhile. */
    void endAll() {
        walks.forEach(RocksEntries::close);
        states.forEach(RocksSnapshot::close);
    }

    ByteBuffer takeBuffer() {
        ByteBuffer buffer = buffers.poll();
        return buffer == null ? ByteBuffer.allocateDirect(BUFFER_BYTES) : buffer;
    }

    void giveBuffer(ByteBuffer buffer) {
        buffers.add(buffer);
    }
}
