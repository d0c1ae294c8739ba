package io.partita.engine.storage.heap;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The way from the root to a leaf, from which the neighbour leaves are found. */
final class LeafWalk {
    private TreeBranch[] branches = new TreeBranch[4];
    private int[] indexes = new int[branches.length];
    private int depth;

    /** The node that the way down has reached. */
    private TreeNode start;

    /** What prefetching has read; kept so that the compiler keeps the reads. */
    @SuppressWarnings("UnusedVariable")
    private int prefetched;

    private LeafWalk(TreeNode root) {
        start = root;
    }

    /** Goes to the leaf in which the key lies or would lie; to the last one if it is null. */
    LeafWalk(TreeNode root, byte @Nullable [] key) {
        this(root);
        while (start instanceof TreeBranch branch) {
            down(branch, key);
        }
    }

    /** Goes to the leaves of several keys level by level, so that the processor waits for the nodes of a level together. */
    static LeafWalk[] toEach(TreeNode root, byte[][] keys) {
        LeafWalk[] walks = new LeafWalk[keys.length];
        for (int i = 0; i < walks.length; i++) {
            walks[i] = new LeafWalk(root);
        }
        // All leaves have the same depth.
        while (walks[0].start instanceof TreeBranch) {
            for (int i = 0; i < walks.length; i++) {
                walks[i].down((TreeBranch) walks[i].start, keys[i]);
            }
            for (LeafWalk walk : walks) {
                walk.prefetched = walk.start.prefetchKeys();
            }
        }
        return walks;
    }

    private void down(TreeBranch branch, byte @Nullable [] key) {
        int index = key == null ? branch.size - 1 : branch.childOf(key);
        if (depth == branches.length) {
            branches = Arrays.copyOf(branches, 2 * depth);
            indexes = Arrays.copyOf(indexes, 2 * depth);
        }
        branches[depth] = branch;
        indexes[depth++] = index;
        start = branch.children[index];
    }

    TreeLeaf start() {
        return (TreeLeaf) start;
    }

    /** The next leaf (step 1) or the one before (step -1), or null at the end. */
    @Nullable
    TreeLeaf step(int step) {
        for (int level = depth - 1; level >= 0; level--) {
            int index = indexes[level] + step;
            TreeBranch branch = branches[level];
            if (index >= 0 && index < branch.size) {
                indexes[level] = index;
                return descend(level, branch.children[index], step);
            }
        }
        return null;
    }

    /** On the first leaf of a branch, reads a word of each of its leaves, as {@link TreeLeaf#prefetch} does of values. */
    int prefetch() {
        int level = depth - 1;
        int sum = 0;
        if (indexes[level] == 0) {
            TreeBranch branch = branches[level];
            for (int i = 0; i < branch.size; i++) {
                sum += ((TreeLeaf) branch.children[i]).values.length;
            }
        }
        return sum;
    }

    private TreeLeaf descend(int level, TreeNode child, int step) {
        TreeNode node = child;
        for (int below = level + 1; node instanceof TreeBranch branch; below++) {
            int index = step > 0 ? 0 : branch.size - 1;
            branches[below] = branch;
            indexes[below] = index;
            node = branch.children[index];
        }
        return (TreeLeaf) node;
    }
}
