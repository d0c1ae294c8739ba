package io.partita.engine.storage.heap;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Walks one state of the tree forwards. */
final class AscendingEntries extends LeafEntries {
    private final TreeNode root;
    private final byte @Nullable [] to;
    /** The leaf in which the range ends; looked for when the walk leaves its first leaf. */
    private @Nullable TreeLeaf last;

    /** The index of the first entry of this leaf that is in the range. */
    private int begin;
    /** The index behind the last entry of this leaf that is in the range. */
    private int end;

    /** What prefetching has read; kept so that the compiler keeps the reads. */
    @SuppressWarnings("UnusedVariable")
    private int prefetched;

    AscendingEntries(TreeNode root, byte[] from, byte @Nullable [] to) {
        super(new LeafWalk(root, from));
        this.root = root;
        this.to = to;
        begin = leaf.keys.lowerBound(leaf.size, from);
        end = end();
        index = begin - 1;
    }

    private int end() {
        boolean whole = to == null || leaf.size == 0 || Arrays.compareUnsigned(leaf.keys.get(leaf.size - 1), to) < 0;
        return whole ? leaf.size : leaf.keys.lowerBound(leaf.size, to);
    }

    @Override
    public boolean next() {
        while (++index >= end) {
            // This spares each further leaf the visit to its last key, which lies elsewhere on the heap.
            last = last == null && end == leaf.size ? new LeafWalk(root, to).start() : last;
            TreeLeaf following = end < leaf.size || leaf == last ? null : walk.step(1);
            if (following == null) {
                index = end;
                return false;
            }
            leaf = following;
            begin = 0;
            end = leaf == last ? end() : leaf.size;
            index = -1;
            prefetched = walk.prefetch() + leaf.prefetch(end);
        }
        return true;
    }

    @Override
    boolean isOnEntry() {
        return index >= begin && index < end;
    }
}
