package io.partita.tck.sql.work;

import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.open.OrderedStores;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** A store on the heap that reports what a store on disk would have to do. */
final class EffortCountingStore implements OrderedStore {
    private final OrderedStore store = OrderedStores.inMemory();
    private final ObjIntConsumer<Effort> counts;
    private final OrderedReads current = new CountedReads(store, () -> {});

    EffortCountingStore(ObjIntConsumer<Effort> counts) {
        this.counts = counts;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return current.get(key);
    }

    @Override
    public List<byte @Nullable []> multiGet(List<byte[]> keys) {
        return current.multiGet(keys);
    }

    @Override
    public Entries range(byte[] from, byte[] to, boolean descending) {
        return current.range(from, to, descending);
    }

    @Override
    public State freeze() {
        State frozen = store.freeze();
        return new CountedReads(frozen, frozen::close);
    }

    @Override
    public void commit(WriteBatch batch) {
        counts.accept(Effort.SYNCS, 1);
        commitLazily(batch);
    }

    @Override
    public void commitLazily(WriteBatch batch) {
        counts.accept(Effort.COMMITS, 1);
        for (WriteBatch.Change change : batch.changes()) {
            byte[] value = change.operand();
            counts.accept(Effort.KEYS, 1);
            counts.accept(Effort.BYTES, change.key().length + (value == null ? 0 : value.length));
        }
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

    private final class CountedReads implements State {
        private final OrderedReads reads;
        private final Runnable closing;

        CountedReads(OrderedReads reads, Runnable closing) {
            this.reads = reads;
            this.closing = closing;
        }

        @Override
        public byte @Nullable [] get(byte[] key) {
            counts.accept(Effort.LOOKUPS, 1);
            return reads.get(key);
        }

        @Override
        public List<byte @Nullable []> multiGet(List<byte[]> keys) {
            counts.accept(Effort.LOOKUPS, keys.size());
            return reads.multiGet(keys);
        }

        @Override
        public Entries range(byte[] from, byte[] to, boolean descending) {
            counts.accept(Effort.SEEKS, 1);
            return new CountedWalk(reads.range(from, to, descending), counts);
        }

        @Override
        public void close() {
            closing.run();
        }
    }

    private record CountedWalk(Entries walk, ObjIntConsumer<Effort> counts) implements Entries {
        @Override
        public boolean next() {
            boolean found = walk.next();
            counts.accept(Effort.STEPS, found ? 1 : 0);
            return found;
        }

        @Override
        public byte[] key() {
            return walk.key();
        }

        @Override
        public byte[] value() {
            return walk.value();
        }

        @Override
        public void close() {
            walk.close();
        }
    }
}
