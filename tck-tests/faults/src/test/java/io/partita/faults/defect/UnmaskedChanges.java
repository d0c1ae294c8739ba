package io.partita.faults.defect;

import io.partita.engine.partitions.metadata.ReplicaSetMembers.State;
import io.partita.engine.storage.ChunkRows;
import io.partita.engine.storage.ChunkShape;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A cached chunk is served without the changes that were committed since it was read. */
public final class UnmaskedChanges implements Defect {

    @Override
    public OrderedStore store(OrderedStore sound) {
        return new Store(sound);
    }

    private static class Reads implements OrderedReads {

        private final OrderedReads sound;
        final Map<List<Object>, ChunkRows> chunks;

        Reads(OrderedReads sound, Map<List<Object>, ChunkRows> chunks) {
            this.sound = sound;
            this.chunks = chunks;
        }

        @Override
        public ChunkRows chunk(byte[] from, byte[] to, ChunkShape shape) {
            return chunks.computeIfAbsent(
                    List.of(ByteBuffer.wrap(from), ByteBuffer.wrap(to), shape.paths()),
                    first -> sound.chunk(from, to, shape));
        }

        @Override
        public byte @Nullable [] get(byte[] key) {
            return sound.get(key);
        }

        @Override
        public List<byte @Nullable []> multiGet(List<byte[]> keys) {
            return sound.multiGet(keys);
        }

        @Override
        public OrderedStore.Entries range(byte[] from, byte[] to, boolean descending) {
            return sound.range(from, to, descending);
        }
    }

    private static final class Frozen extends Reads implements OrderedStore.State {

        private final OrderedStore.State state;

        Frozen(OrderedStore.State state, Map<List<Object>, ChunkRows> chunks) {
            super(state, chunks);
            this.state = state;
        }

        @Override
        public void close() {
            state.close();
        }
    }

    private static final class Store extends Reads implements OrderedStore {

        private final OrderedStore store;

        Store(OrderedStore store) {
            super(store, new HashMap<>());
            this.store = store;
        }

        @Override
        public State freeze() {
            return new Frozen(store.freeze(), chunks);
        }

        @Override
        public void commit(WriteBatch batch) {
            store.commit(batch);
        }

        @Override
        public long approximateBytes(byte[] from, byte[] to) {
            return store.approximateBytes(from, to);
        }

        @Override
        public void close() {
            store.close();
        }
    }
}
