package io.partita.engine.storage.heap;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.storage.CacheRoom;
import io.partita.engine.storage.ChunkCache;
import io.partita.engine.storage.ChunkRows;
import io.partita.engine.storage.ChunkShape;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.WriteBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A store on the heap: a B+ tree of which every committed state is a value that never changes.
 *
 * <p>A commit copies the nodes between the root and the leaves that it touches, each once a commit, and then
 * publishes the new root in one volatile write. So commits are atomic, a range is as it was when it was asked for
 * by holding a root, readers neither lock nor register, and old states go when nobody holds them. A skip list
 * would need versions and their collection for the same, and is slower to scan, since entries do not lie together.
 *
 * <p>A commit of one key copies some 2 KB. Safe for use by several threads at once.
 */
public final class HeapStore implements OrderedStore {
    private final ChunkCache chunks;

    /** Null when the store is closed. */
    private volatile @Nullable Version latest;

    /** @param number how many commits have made the tree */
    private record Version(TreeNode root, long number) {}

    public HeapStore() {
        CacheRoom room = new CacheRoom(StoreBudget.DEFAULT.columnCacheBytes());
        chunks = new ChunkCache(room);
        room.tenants().add(chunks);
        latest = new Version(new TreeLeaf(new Object()), 0);
    }

    private HeapStore(HeapStore original) {
        chunks = original.chunks;
        latest = original.latest();
    }

    @Override
    public State freeze() {
        return new Frozen(new HeapStore(this));
    }

    /** @param copy shares its nodes with the original, and takes no commits */
    private record Frozen(HeapStore copy) implements State {

        @Override
        public byte @Nullable [] get(byte[] key) {
            return copy.get(key);
        }

        @Override
        public List<byte @Nullable []> multiGet(List<byte[]> keys) {
            return copy.multiGet(keys);
        }

        @Override
        public Entries range(byte[] from, byte[] to, boolean descending) {
            return copy.range(from, to, descending);
        }

        @Override
        public Entries[] lazyRanges(byte[][] from, byte[][] to, boolean descending) {
            byte[][] starts = descending ? to : from;
            LeafWalk[] walks = LeafWalk.toEach(copy.root(), starts);
            StepwiseEntries[] entries = new StepwiseEntries[walks.length];
            for (int i = 0; i < walks.length; i++) {
                entries[i] = new StepwiseEntries(walks[i], starts[i], descending ? from[i] : to[i], descending);
            }
            for (StepwiseEntries each : entries) {
                each.prefetch();
            }
            return entries;
        }

        @Override
        public ChunkRows chunk(byte[] from, byte[] to, ChunkShape shape) {
            return copy.chunks.rows(this, copy.latest().number(), from, to, shape);
        }

        @Override
        public void close() {
            copy.latest = null;
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return root().get(key);
    }

    @Override
    public List<byte @Nullable []> multiGet(List<byte[]> keys) {
        TreeNode state = root();
        List<byte @Nullable []> values = new ArrayList<>(keys.size());
        for (byte[] key : keys) {
            values.add(state.get(key));
        }
        return values;
    }

    @Override
    public Entries range(byte[] from, byte[] to, boolean descending) {
        TreeNode state = root();
        return descending
                ? new StepwiseEntries(new LeafWalk(state, end(to)), end(to), from, true)
                : new AscendingEntries(state, from, end(to));
    }

    @Override
    public synchronized void commit(WriteBatch batch) {
        TreeNode state = root();
        Object edit = new Object();
        for (WriteBatch.Change change : batch.changes()) {
            state = apply(change, state, edit);
        }
        long number = latest().number() + 1;
        chunks.note(batch, number);
        latest = new Version(state, number);
    }

    private static TreeNode apply(WriteBatch.Change change, TreeNode state, Object edit) {
        return switch (change.kind()) {
            case PUT -> put(state, edit, change.key(), operand(change));
            case DELETE -> remove(state, edit, change.key());
            case DELETE_RANGE -> removeRange(state, edit, change.key(), end(operand(change)));
        };
    }

    private static byte[] operand(WriteBatch.Change change) {
        byte[] operand = change.operand();
        if (operand == null) {
            throw new IllegalArgumentException("a " + change.kind() + " without its operand");
        }
        return operand;
    }

    private static TreeNode put(TreeNode state, Object edit, byte[] key, byte[] value) {
        TreeNode changed = state.editable(edit);
        changed.put(key, value);
        return changed.isTooLarge() ? new TreeBranch(edit, changed, changed.splitAt(changed.size / 2)) : changed;
    }

    private static TreeNode remove(TreeNode state, Object edit, byte[] key) {
        if (state.get(key) == null) {
            return state;
        }
        TreeNode changed = state.editable(edit);
        changed.remove(key);
        return lowered(changed, edit);
    }

    private static TreeNode removeRange(TreeNode state, Object edit, byte[] from, byte @Nullable [] to) {
        if (to != null && Arrays.compareUnsigned(from, to) >= 0) {
            return state;
        }
        TreeNode changed = state.editable(edit);
        changed.removeRange(from, to);
        return lowered(changed, edit);
    }

    /** The root without the levels that have become needless. */
    private static TreeNode lowered(TreeNode root, Object edit) {
        TreeNode lowered = root;
        while (lowered instanceof TreeBranch branch && branch.size <= 1) {
            lowered = branch.size == 0 ? new TreeLeaf(edit) : branch.children[0];
        }
        return lowered;
    }

    /** The sum of the lengths of the keys and values: exact, and counted in the nodes. */
    @Override
    public long approximateBytes(byte[] from, byte[] to) {
        byte @Nullable [] end = end(to);
        return end != null && Arrays.compareUnsigned(from, end) >= 0 ? 0 : root().bytesIn(from, end);
    }

    @Override
    public synchronized void close() {
        latest = null;
        chunks.clear();
    }

    private TreeNode root() {
        return latest().root();
    }

    private Version latest() {
        Version state = latest;
        if (state == null) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "The store in memory is closed");
        }
        return state;
    }

    private static byte @Nullable [] end(byte[] to) {
        return to.length == 0 ? null : to;
    }
}
