package io.partita.engine.storage.heap;

import org.jspecify.annotations.Nullable;

/** Walks one state of the tree in either direction. It prefetches only a few entries at a time, because its reader may stop early. */
final class StepwiseEntries extends LeafEntries {
    private static final int PREFETCHED_ENTRIES = 4;

    /** 1 or -1. */
    private final int step;

    /** The end of the range that the walk goes to. */
    private final byte[] bound;

    /** How many entries of the range follow in this leaf, and how many of those are prefetched. */
    private int left;

    private int ready;
    private boolean isLastLeaf;
    private boolean isOnEntry;

    /** What prefetching has read; kept so that the compiler keeps the reads. */
    @SuppressWarnings("UnusedVariable")
    private int prefetched;

    /** @param start the end of the range that the walk has been led to, or null for the end of the tree */
    StepwiseEntries(LeafWalk walk, byte @Nullable [] start, byte[] bound, boolean descending) {
        super(walk);
        this.step = descending ? -1 : 1;
        this.bound = bound;
        enter(start == null ? leaf.size : leaf.keys.lowerBound(leaf.size, start));
    }

    /** Begins in the current leaf, at the place that has so many entries before it. */
    private void enter(int place) {
        int end = leaf.keys.lowerBound(leaf.size, bound);
        isLastLeaf = step > 0 ? end < leaf.size : end > 0;
        left = Math.max(0, step * (end - place));
        index = step > 0 ? place - 1 : place;
    }

    void prefetch() {
        ready = Math.min(left, PREFETCHED_ENTRIES);
        for (int i = 1; i <= ready; i++) {
            prefetched += leaf.prefetchEntry(index + i * step);
        }
    }

    @Override
    public boolean next() {
        isOnEntry = ready > 0 || refill();
        if (isOnEntry) {
            ready--;
            left--;
            index += step;
        }
        return isOnEntry;
    }

    private boolean refill() {
        while (left == 0) {
            TreeLeaf following = isLastLeaf ? null : walk.step(step);
            if (following == null) {
                return false;
            }
            leaf = following;
            prefetched += leaf.prefetchKeys();
            enter(step > 0 ? 0 : leaf.size);
        }
        prefetch();
        return true;
    }

    @Override
    boolean isOnEntry() {
        return isOnEntry;
    }
}
