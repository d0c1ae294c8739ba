package io.partita.engine.storage.heap;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The way from the root to a leaf, from which the neighbour leaves are found. */
final class LeafWalk {
    private final List<TreeBranch> branches = new ArrayList<>();
    private final List<Integer> indexes = new ArrayList<>();
    private final TreeLeaf start;

    /** Goes to the leaf in which the key lies or would lie; to the last one if it is null. */
    LeafWalk(TreeNode root, byte @Nullable [] key) {
        TreeNode node = root;
        while (node instanceof TreeBranch branch) {
            int index = key == null ? branch.size - 1 : branch.childOf(key);
            branches.add(branch);
            indexes.add(index);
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
        for (int level = branches.size() - 1; level >= 0; level--) {
            int index = indexes.get(level) + step;
            TreeBranch branch = branches.get(level);
            if (index >= 0 && index < branch.size) {
                indexes.set(level, index);
                return descend(level, branch.children[index], step);
            }
        }
        return null;
    }

    /** On the first leaf of a branch, reads a word of each of its leaves, as {@link TreeLeaf#prefetch} does of values. */
    int prefetch() {
        int level = branches.size() - 1;
        int sum = 0;
        if (indexes.get(level) == 0) {
            TreeBranch branch = branches.get(level);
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
            branches.set(below, branch);
            indexes.set(below, index);
            node = branch.children[index];
        }
        return (TreeLeaf) node;
    }
}
