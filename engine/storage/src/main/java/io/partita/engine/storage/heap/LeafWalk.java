package io.partita.engine.storage.heap;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The way from the root to a leaf, from which the neighbour leaves are found. */
final class LeafWalk {
    private TreeBranch[] branches = new TreeBranch[4];
    private int[] indexes = new int[branches.length];
    private int depth;
    private final TreeLeaf start;

    /** Goes to the leaf in which the key lies or would lie; to the last one if it is null. */
    LeafWalk(TreeNode root, byte @Nullable [] key) {
        TreeNode node = root;
        while (node instanceof TreeBranch branch) {
            int index = key == null ? branch.size - 1 : branch.childOf(key);
            if (depth == branches.length) {
                branches = Arrays.copyOf(branches, 2 * depth);
                indexes = Arrays.copyOf(indexes, 2 * depth);
            }
            branches[depth] = branch;
            indexes[depth++] = index;
            node = branch.children[index];
        }
        start = (TreeLeaf) node;
    }

    TreeLeaf start() {
        return start;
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
